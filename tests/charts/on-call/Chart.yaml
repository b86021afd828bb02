apiVersion: v2
name: tempo-distributed
description: A stand-in with the values that docs/emergencies.md sets, and the real chart's checksum
version: 2.26.2
appVersion: 2.10.7
