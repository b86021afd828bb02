overrides:
  "*": &limits {ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000}}
  negative: {<<: *limits, global: {max_bytes_per_trace: -1}}
  negative-duration: {<<: *limits, metrics_generator: {native_histogram_min_reset_duration: -30s}}
  workers: {<<: *limits, metrics_generator: {forwarder: {workers: -1}}}
  cut: {<<: *limits, global: {max_bytes_per_trace: 1.5}}
  cut-to-zero: {<<: *limits, metrics_generator: {max_active_series: 0.5}}
  exponent: {<<: *limits, global: {max_bytes_per_trace: 15e6}}
  whole: {<<: *limits, global: {max_bytes_per_trace: 2.0}}
  really-a-float: {<<: *limits, metrics_generator: {native_histogram_bucket_factor: 1.5}}
