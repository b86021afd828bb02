{{/*
The Secret that pods serve from. Its name says who makes it, so that a change of certificates.source replaces the pods
and no two makers write the same Secret. Helm deletes its own when the source changes, so those must not be named like one
that a user creates: make-certs.sh makes tempo-admission-tls.
*/}}
{{- define "tempo-admission.tlsSecret" -}}
{{- $name := include "tempo-admission.fullname" . }}
{{- if eq .Values.certificates.source "secret" }}
{{- $given := .Values.certificates.secret.name | required "certificates.source=secret needs certificates.secret.name, a Secret with tls.crt and tls.key" }}
{{- if has $given (list (printf "%s-helm-tls" $name) (printf "%s-helm-ca" $name)) }}
{{- fail (printf "certificates.secret.name=%s is a Secret that the chart creates and deletes; give yours another name" $given) }}
{{- end }}
{{- $given }}
{{- else }}
{{- $suffix := get (dict "helm" "helm-tls" "cert-manager" "cert-manager-tls" "openshift" "service-ca-tls") .Values.certificates.source }}
{{- printf "%s-%s" $name $suffix }}
{{- end }}
{{- end }}

{{/* The file with the CA that the API server trusts, which the program compares its certificate with; empty: not in the pod. */}}
{{- define "tempo-admission.caFile" -}}
{{- if eq .Values.certificates.source "secret" -}}
/etc/tempo-admission/config/ca.crt
{{- else if ne .Values.certificates.source "openshift" -}}
/etc/tempo-admission/tls/ca.crt
{{- end }}
{{- end }}

{{- define "tempo-admission.givenCa" -}}
{{- .Values.certificates.secret.caBundle | required "certificates.source=secret needs certificates.secret.caBundle, the CA that signed the certificate: add --set-file certificates.secret.caBundle=ca.crt" }}
{{- end }}

{{/*
Fails an upgrade whose caBundle cannot verify the certificate in the user's Secret, as when saved values bring back a CA that a
rotation has dropped. Every call would fail, although Helm and the rollout succeed.

Helm cannot check a signature. But the API server finds a CA by the exact bytes of an issuer's name, so a bundle without any of those
names is certainly wrong. Whatever is less certain passes: a CA with the same name, a Secret that is missing or unreadable, and a Secret
that this release or a controller may be about to rewrite.

The Secret is read only if the upgrade drops the last CA of the installed bundle, which is the newest one of make-certs.sh. A
rotation in the documented order therefore needs no permission to read it, and an unchanged bundle never blocks the way back to audit.
*/}}
{{- define "tempo-admission.refuseWrongCa" -}}
{{- $namespace := include "tempo-admission.namespace" . }}
{{- $given := include "tempo-admission.certificatesInHex" (include "tempo-admission.givenCa" .) }}
{{- $installed := lookup "v1" "ConfigMap" $namespace (include "tempo-admission.fullname" .) | dig "data" "ca.crt" "" }}
{{- if not (contains (include "tempo-admission.certificatesInHex" $installed | splitList " " | last) $given) }}
{{- $name := include "tempo-admission.tlsSecret" . }}
{{- $secret := lookup "v1" "Secret" $namespace $name }}
{{- $hasController := or (dig "metadata" "ownerReferences" list $secret) (dig "metadata" "annotations" "cert-manager.io/certificate-name" "" $secret) }}
{{- $isWrong := and (include "tempo-admission.isSettled" (list . "Secret" $name)) (not $hasController) }}
{{- range include "tempo-admission.certificatesInHex" (dig "data" "tls.crt" "" $secret | b64dec) | splitList " " }}
{{- /* The issuer's name starts with a set that holds an attribute such as CN, DC or emailAddress, and ends before the two dates. */}}
{{- $issuer := regexFind "31..30..06(0355|0a09|092a)(..)+?30(1e170d|20170d|22180f)" . }}
{{- if contains (regexReplaceAll ".{8}$" $issuer "") $given }}
{{- $isWrong = false }}
{{- end }}
{{- end }}
{{- if $isWrong }}
{{- fail (printf "certificates.secret.caBundle lacks the CA that signed the certificate in the Secret %s, so every call to the webhook would fail. If your values file has an old caBundle, delete it there. Pass the current CA with --set-file certificates.secret.caBundle=ca-bundle.crt. To change to a new CA, pass both CAs until the Secret has the new certificate" $name) }}
{{- end }}
{{- end }}
{{- end }}

{{/* The DER of each certificate in a PEM text, in hexadecimal and separated by spaces. Regular expressions cannot match raw bytes. */}}
{{- define "tempo-admission.certificatesInHex" -}}
{{- $all := list }}
{{- range regexFindAll "-----BEGIN CERTIFICATE-----[^-]+" . -1 }}
{{- $all = append $all (regexReplaceAll "-----[A-Z ]+-----|\\s" . "" | b64dec | printf "%x") }}
{{- end }}
{{- join " " $all }}
{{- end }}

{{/* Annotations of the webhook configurations, for sources that write the caBundle themselves. */}}
{{- define "tempo-admission.injectionAnnotations" -}}
{{- if eq .Values.certificates.source "cert-manager" -}}
cert-manager.io/inject-ca-from: {{ include "tempo-admission.namespace" . }}/{{ include "tempo-admission.fullname" . }}
{{- else if eq .Values.certificates.source "openshift" -}}
service.beta.openshift.io/inject-cabundle: "true"
{{- end }}
{{- end }}

{{/*
The certificate of the source "helm": {authority, serving}, each {renewAfter, data} of a Secret. Only an upgrade can renew
them, so each is due after a third of its life, and `serving` by default lasts as long as `authority`. Its ca.crt is the
caBundle. When a new CA is due, ca.crt trusts the old one too, which running pods still serve from.
It fails without access to the cluster, because each render would create a new certificate while running pods keep the old one.
*/}}
{{- define "tempo-admission.madeByHelm" -}}
{{- if not (lookup "v1" "Service" "default" "kubernetes") }}
{{- fail "certificates.source=helm needs a cluster to keep the certificate in, and found no Service default/kubernetes. With Argo CD, `helm template` or `helm diff` set certificates.source to cert-manager, secret or openshift; to try `helm template`, add --set certificates.source=cert-manager --api-versions cert-manager.io/v1, and for a dry run --dry-run=server. In a cluster, the installer needs the RBAC permission to get that Service" }}
{{- end }}
{{- $name := include "tempo-admission.fullname" . }}
{{- $namespace := include "tempo-admission.namespace" . }}
{{- $served := lookup "v1" "Secret" $namespace (printf "%s-helm-tls" $name) }}
{{- $serving := include "tempo-admission.kept" $served | fromYaml }}
{{- $authority := include "tempo-admission.kept" (lookup "v1" "Secret" $namespace (printf "%s-helm-ca" $name)) | fromYaml }}
{{- $trusted := "" }}
{{- if not $authority }}
{{- /* One day more than the longest certificate, which must not outlive its CA. */}}
{{- $made := genCAWithKey (printf "tempo-admission CA %s" (include "tempo-admission.dayIn" 0)) 3651 (genPrivateKey "ecdsa") }}
{{- $authority = dict "renewAfter" (include "tempo-admission.dayIn" (div 3651 3))
      "data" (dict "tls.crt" (b64enc $made.Cert) "tls.key" (b64enc $made.Key)) }}
{{- $trusted = dig "data" "ca.crt" "" $served | b64dec }}
{{- $serving = dict }}
{{- end }}
{{- $today := div (now | unixEpoch) 86400 }}
{{- $lastDay := sub (include "tempo-admission.validity" $authority | fromYaml).until 1 }}
{{- /* With --reuse-values, the stored values of an older chart take the place of values.yaml. */}}
{{- $longest := dig "helm" "validityDays" 3650 .Values.certificates }}
{{- if $serving }}
{{- $valid := include "tempo-admission.validity" $serving | fromYaml }}
{{- $wanted := min $longest (sub $lastDay $valid.from) }}
{{- if or (ne (sub $valid.until $valid.from) $wanted) (ge (sub $today $valid.from) (div $wanted 3)) }}
{{- $serving = dict }}
{{- end }}
{{- end }}
{{- if not $serving }}
{{- $signer := buildCustomCert (index $authority.data "tls.crt") (index $authority.data "tls.key") }}
{{- $names := list (include "tempo-admission.host" .) }}
{{- $days := min $longest (sub $lastDay $today) }}
{{- $made := genSignedCertWithKey "tempo-admission" (list) $names (int $days) $signer (genPrivateKey "ecdsa") }}
{{- $serving = dict "renewAfter" (include "tempo-admission.dayIn" (div $days 3))
      "data" (dict "ca.crt" (print $signer.Cert $trusted | b64enc) "tls.crt" (b64enc $made.Cert) "tls.key" (b64enc $made.Key)) }}
{{- end }}
{{- dict "authority" $authority "serving" $serving | toYaml }}
{{- end }}

{{/*
{from, until} of the certificate in a Secret's data, in days since 1970. Helm has no function that reads a certificate, but
DER keeps both times as text, such as 270131120000Z, before any other time.
*/}}
{{- define "tempo-admission.validity" -}}
{{- $der := regexReplaceAll "-----[A-Z ]+-----|\\s" (index .data "tls.crt" | b64dec) "" | b64dec }}
{{- $days := list }}
{{- range regexFindAll "[0-9]{12}Z" $der 2 }}
{{- $days = append $days (div (print "20" . | mustToDate "20060102150405Z07" | unixEpoch) 86400) }}
{{- end }}
{{- if ne (len $days) 2 }}
{{- fail "a Secret whose name ends in -helm-ca or -helm-tls has no certificate in tls.crt; delete it, and the next upgrade makes a new one" }}
{{- end }}
{{- dict "from" (first $days) "until" (last $days) | toYaml }}
{{- end }}

{{/* {renewAfter, data} of a Secret that was made here; nothing if there is none, or its day has come. */}}
{{- define "tempo-admission.kept" -}}
{{- $renewAfter := dig "metadata" "annotations" "tempo-admission.io/renew-after" "" . }}
{{- if gt $renewAfter (include "tempo-admission.dayIn" 0) }}
{{- dict "renewAfter" $renewAfter "data" .data | toYaml }}
{{- end }}
{{- end }}

{{/* The date in so many days, such as 2027-01-31; dates compare as strings. */}}
{{- define "tempo-admission.dayIn" -}}
{{- dateInZone "2006-01-02" (now | dateModify (printf "%dh" (mul 24 .))) "UTC" }}
{{- end }}

{{/* The seconds of a duration of Go. */}}
{{- define "tempo-admission.seconds" -}}
{{- toDate "2006-01-02T15:04:05Z07:00" "1970-01-01T00:00:00Z" | mustDateModify . | unixEpoch }}
{{- end }}

{{/* `duration` and `renewBefore` of cert-manager's serving Certificate. With --reuse-values, an earlier release has neither. */}}
{{- define "tempo-admission.certificateTimes" -}}
{{- $wanted := .Values.certificates.certManager }}
{{- $duration := $wanted.duration | default "2160h" }}
{{- $seconds := include "tempo-admission.seconds" $duration | int }}
{{- $minutes := div $seconds 180 }}
{{- $third := ternary (printf "%dh" (div $minutes 60)) (printf "%dm" $minutes) (eq (mod $minutes 60) 0) }}
{{- $renewBefore := $wanted.renewBefore | default $third }}
{{- if ge (include "tempo-admission.seconds" $renewBefore | int) $seconds }}
{{- fail (printf "certificates.certManager.renewBefore must be shorter than the duration of %s; lower it, or leave it empty" $duration) }}
{{- end -}}
duration: {{ $duration }}
renewBefore: {{ $renewBefore }}
{{- end }}
