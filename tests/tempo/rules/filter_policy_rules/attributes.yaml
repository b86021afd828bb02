overrides:
  "*": &limits {ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000}}
  no-scope: {<<: *limits, metrics_generator: {processor: {span_metrics: {filter_policies: [{exclude: {match_type: strict, attributes: [{key: a, value: b}]}}]}}}}
  duration: {<<: *limits, metrics_generator: {processor: {span_metrics: {filter_policies: [{exclude: {match_type: strict, attributes: [{key: duration, value: 1s}]}}]}}}}
  kind: {<<: *limits, metrics_generator: {processor: {span_metrics: {filter_policies: [{exclude: {match_type: strict, attributes: [{key: kind, value: server}]}}]}}}}
  status: {<<: *limits, metrics_generator: {processor: {span_metrics: {filter_policies: [{exclude: {match_type: strict, attributes: [{key: status, value: error}]}}]}}}}
  good-kind: {<<: *limits, metrics_generator: {processor: {span_metrics: {filter_policies: [{exclude: {match_type: strict, attributes: [{key: kind, value: SPAN_KIND_SERVER}]}}]}}}}
  kind-by-regex: {<<: *limits, metrics_generator: {processor: {span_metrics: {filter_policies: [{exclude: {match_type: regex, attributes: [{key: kind, value: .*SERVER}]}}]}}}}
