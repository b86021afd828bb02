apiVersion: apps/v1
kind: Deployment
metadata: {name: printer, labels: {app.kubernetes.io/name: tempo}}
spec:
  strategy: {type: Recreate}
  selector: {matchLabels: {app: printer}}
  template:
    metadata:
      labels: {app: printer}
      annotations:
        checksum/config: {{ include "printer/templates/config.yaml" . | sha256sum | quote }}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: tempo
          image: localhost/pause:1
          command: [/busybox, awk, 'BEGIN { while (getline < "/conf/tempo.yaml") print; fflush(); getline }', "-"]
          args: [-config.file=/conf/tempo.yaml]
          stdin: true # so that it waits
          volumeMounts: [{name: conf, mountPath: /conf}]
      volumes: [{name: conf, configMap: {name: printer}}]
