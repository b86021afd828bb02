apiVersion: v2
name: tempo
description: Makes Tempo's files and image from a few values of the published chart. Runs nothing; made for tests.
version: 0.0.0 # a copy gets the versions of the release that it stands for
