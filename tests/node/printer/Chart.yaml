apiVersion: v2
name: printer
version: 1.0.0
description: Stands in for the chart tempo. Its pod prints tempo.yaml once, at its start.
