# Written by hand. src/helm/chart_data.hpp explains the sections.
complete_to: 2.2.4
# Source: version pins and notes in public repositories.
releases:
  3.1.0: [3.1.0, 3.2.0]
  3.1.1: [3.2.1, 3.2.2]
# The retention still reaches only the scheduler.
tempo >=3.1.0 <3.2.0: {}
tempo >=3.2.0 <=3.2.2:
  fields:
    "":
      - [backend_worker.compaction.block_retention, ==tempo.retention]
