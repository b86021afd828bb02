apiVersion: v2
name: tempo-distributed
description: A stand-in with the values that docs/emergencies.md sets, and the real chart's checksum
version: 4.7.0
appVersion: 3.1.2
