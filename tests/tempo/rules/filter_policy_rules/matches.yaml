overrides:
  "*": &limits {ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000}}
  empty: {<<: *limits, metrics_generator: {processor: {span_metrics: {filter_policies: [{}]}}}}
  null-policy: {<<: *limits, metrics_generator: {processor: {span_metrics: {filter_policies: [~]}}}}
  nothing-included: {<<: *limits, metrics_generator: {processor: {span_metrics: {filter_policies: [{include: {}}]}}}}
  match-type: {<<: *limits, metrics_generator: {processor: {span_metrics: {filter_policies: [{include: {match_type: glob}}]}}}}
  any: {<<: *limits, metrics_generator: {processor: {span_metrics: {filter_policies: [{include_any: {match_type: strict, attributes: [{key: resource.a, value: 1}]}}]}}}}
