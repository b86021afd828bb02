overrides:
  "*": &limits {ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000}}
  kind: {<<: *limits, metrics_generator: {processor: {span_metrics: {filter_policies: [{exclude: {match_type: strict, attributes: [{key: span.kind, value: SPAN_KIND_SERVER}]}}]}}}}
  status: {<<: *limits, metrics_generator: {processor: {span_metrics: {filter_policies: [{exclude: {match_type: regex, attributes: [{key: "span.status", value: .*ERROR}]}}]}}}}
  other-attribute: {<<: *limits, metrics_generator: {processor: {span_metrics: {filter_policies: [{exclude: {match_type: strict, attributes: [{key: span.kinds, value: a}]}}]}}}}
  of-a-resource: {<<: *limits, metrics_generator: {processor: {span_metrics: {filter_policies: [{exclude: {match_type: strict, attributes: [{key: resource.kind, value: a}]}}]}}}}
  intrinsic: {<<: *limits, metrics_generator: {processor: {span_metrics: {filter_policies: [{exclude: {match_type: strict, attributes: [{key: "span:kind", value: SPAN_KIND_SERVER}]}}]}}}}
