apiVersion: v2
name: tempo
description: What the published single-binary chart gives an admission webhook to see. Runs nothing; made for tests.
version: 3.2.2
appVersion: 3.1.2
