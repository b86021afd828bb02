overrides:
  "*": &limits {ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000}}
  broken: {<<: *limits, metrics_generator: {processor: {span_metrics: {filter_policies: [{include: {match_type: regex, attributes: [{key: name, value: "("}]}}]}}}}
  list: {<<: *limits, metrics_generator: {processor: {span_metrics: {filter_policies: [{include: {match_type: regex, attributes: [{key: span.a, value: [b]}]}}]}}}}
  good: {<<: *limits, metrics_generator: {processor: {span_metrics: {filter_policies: [{include: {match_type: regex, attributes: [{key: name, value: a.*}]}}]}}}}
