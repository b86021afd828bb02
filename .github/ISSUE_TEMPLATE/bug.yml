name: Something else is broken
description: A crash, a failing installation, a wrong metric, a message that does not help
labels: [bug]
body:
  - type: markdown
    attributes:
      value: |
        Report a security problem privately instead: see SECURITY.md.
  - type: textarea
    id: what
    attributes:
      label: What happened, and what you expected
    validations:
      required: true
  - type: textarea
    id: check
    attributes:
      label: What `check` prints for the object involved
      description: "`kubectl get KIND NAME -o yaml | tempo-admission check -`; write \"none\" if no object is involved"
      render: text
    validations:
      required: true
  - type: textarea
    id: log
    attributes:
      label: Log lines
      description: "`kubectl -n tempo-admission logs -l app.kubernetes.io/name=tempo-admission --ignore-errors`; they never contain objects or credentials"
      render: text
  - type: input
    id: version
    attributes:
      label: What `tempo-admission version` prints, and the version of Kubernetes
    validations:
      required: true
