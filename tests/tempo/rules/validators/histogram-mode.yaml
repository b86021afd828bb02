overrides:
  "*": &limits {ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000}}
  wrong-case: {<<: *limits, metrics_generator: {generate_native_histograms: Classic}}
  empty: {<<: *limits, metrics_generator: {generate_native_histograms: ""}}
  classic: {<<: *limits, metrics_generator: {generate_native_histograms: classic}}
  native: {<<: *limits, metrics_generator: {generate_native_histograms: native}}
  both: {<<: *limits, metrics_generator: {generate_native_histograms: both}}
