# Values for the chart tempo-distributed, not for this one. They make its nginx gateway enforce the declared tokens.
# They do not change when the tenants do: nginx reads the password file at each request.
multitenancyEnabled: true
gateway:
  enabled: true
  basicAuth:
    enabled: true
    existingSecret: tempo-gateway-htpasswd
  nginxConfig:
    httpSnippet: |
      # nginx sets $remote_user even if it checks no password. With these two lines, basicAuth.enabled: false refuses everyone.
      auth_basic "Tempo";
      auth_basic_user_file /etc/nginx/secrets/.htpasswd;

      # A user name is TENANTS.SCOPE.TOKEN, and the password file vouches for all of it.
      map $remote_user $token_tenants {
        "~^([a-z0-9|-]+)\.(?:read|write|read-write)\.[a-z0-9-]+$" $1;
        default "";
      }
      map $remote_user $token_scope {
        "~^[a-z0-9|-]+\.(read|write|read-write)\.[a-z0-9-]+$" $1;
        default none;
      }

      # Without a header, a request is for all tenants of its token. Each tenant in a header must be one of them.
      map "$http_x_scope_orgid $token_tenants" $request_tenants {
        "~^ [a-z0-9|-]+$" $token_tenants;
        "~^(?:([a-z0-9-]+)(?=(?:\|[a-z0-9-]+)* (?:[a-z0-9-]+\|)*\1(?:\||$))[| ])+[a-z0-9|-]+$" $http_x_scope_orgid;
        default "";
      }

      # The gateway forwards the path as it was sent, so that is what is matched, and it may have no dot segment.
      map "$token_scope $request_uri" $request_refusal {
        "~^\S+ /$" "";
        "~^none " 401;
        "~*^\S+ [^?]*(/|%2f)(\.|%2e){1,2}(/|%2f|\?|#|$)" 403;
        "~^(read-)?write /((otlp/)?v1/traces|jaeger/api/traces|zipkin/spans)(\?|$)" "";
        "~^(read-)?write /opentelemetry\.proto\.collector\.trace\.v1\.TraceService/Export$" "";
        "~^read(-write)? /api/(echo|status/buildinfo|metrics/query(_range)?)(\?|$)" "";
        "~^read(-write)? /api/(v2/)?(search|traces)(/|\?|$)" "";
        "~^read(-write)? /tempopb\.StreamingQuerier/\w+$" "";
        default 403;
      }
      map "$request_tenants $request_uri" $tenant_refusal {
        "~^ /." 403;
        default "";
      }
    serverSnippet: |
      if ($request_refusal = 401) { return 401; }
      if ($request_refusal) { return 403; }
      if ($tenant_refusal) { return 403; }
      proxy_set_header X-Scope-OrgID $request_tenants;
      grpc_set_header X-Scope-OrgID $request_tenants;
      proxy_set_header Authorization "";
      grpc_set_header Authorization "";
