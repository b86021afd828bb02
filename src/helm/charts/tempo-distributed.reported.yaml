# Written by hand. src/helm/chart_data.hpp explains the sections.
complete_to: 3.3.0
# Source: version pins and notes in public repositories.
releases:
  3.0.3: [3.5.1, 3.6.0, 3.7.0]
  3.1.1: [3.27.0, 3.30.1]
