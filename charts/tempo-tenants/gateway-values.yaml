# Values for the chart tempo-distributed, not for this one. They make its nginx gateway enforce the declared tokens.
# They do not change when the tenants do: nginx reads the password file at each request.
# Helm replaces a snippet as a whole, so add your own lines at the end of a snippet, in a copy of this file.
multitenancyEnabled: true
gateway:
  enabled: true
  basicAuth:
    enabled: true
    existingSecret: tempo-gateway-htpasswd
  nginxConfig:
    httpSnippet: |
      # Each snippet uses variables that only the other defines, so nginx does not start with one of them alone.
      auth_basic "Tempo";
      auth_basic_user_file $token_password_file;

      # Tempo's receivers take 20 MiB over HTTP and 4 MiB over gRPC, unless they are configured otherwise.
      client_max_body_size 64m;

      # A user name is TENANTS.SCOPE.TOKEN, and the password file vouches for all of it.
      map $remote_user $token_tenants {
        "~^([\w|-]+)\.(?:read|write|read-write)\.[a-z0-9-]+$" $1;
        default "";
      }
      map $remote_user $token_scope {
        "~^[\w|-]+\.(read|write|read-write)\.[a-z0-9-]+$" $1;
        default none;
      }

      # Without a header, a request is for all tenants of its token. Each tenant in a header must be one of them.
      map "$http_x_scope_orgid $token_tenants" $request_wanted_tenants {
        "~^ [\w|-]+$" $token_tenants;
        "~^(?:([\w-]+)(?=(?:\|[\w-]+)* (?:[\w-]+\|)*\1(?:\||$))[| ])+[\w|-]+$" $http_x_scope_orgid;
        default "";
      }

      # The gateway forwards the path as it was sent, so that is what is matched, and it may have no dot segment.
      map $request_uri $request_scope {
        "~^/$" probe;
        "~*^[^?]*(/|%2f)(\.|%2e){1,2}(/|%2f|\?|#|$)" closed;
        "~^/((otlp/)?v1/traces|jaeger/api/traces|zipkin/spans)(\?|$)" write;
        "~^/opentelemetry\.proto\.collector\.trace\.v1\.TraceService/Export$" write;
        "~^/api/(echo|status/buildinfo|metrics/query(_range)?)(\?|$)" read;
        "~^/api/(v2/)?(search|traces)(/|\?|$)" read;
        "~^/tempopb\.StreamingQuerier/\w+$" read;
        default closed;
      }
      map "$token_scope $request_scope $request_wanted_tenants" $request_refusal {
        "~^\S+ probe " "";
        "~^none " 401;
        "~^(read(-write)? read|(read-)?write write) \S" "";
        default 403;
      }

      # A user name with a tenant or scope that its token has lost is only in narrowed.htpasswd. That file is used if
      # the request is for one tenant, and a file TOKEN.SCOPE.TENANT says that the token still has it.
      map "$request_scope $request_wanted_tenants $remote_user" $token_grant_file {
        "~^(read|write) ([\w-]+) [\w|-]+\.[a-z-]+\.([a-z0-9-]+)$" /etc/nginx/secrets/$3.$1.$2;
        default "";
      }
      map $request_scope $token_checked {
        probe unneeded;
        default "";
      }

      # A `break`, or a `rewrite` with a flag, skips the lines after it. So only a request that is on its way to the
      # password check, or has passed it, has a tenant.
      map "$token_checked $uri" $request_tenants {
        volatile;
        " /token/check" $request_wanted_tenants;
        "~^yes " $request_wanted_tenants;
        default "";
      }
    serverSnippet: |
      if ($token_checked) { break; }
      if ($request_refusal = 403) { return 403; }
      # nginx asks a subrequest for no password, so that of auth_request must not reach the check.
      if ($uri = /token/checked) { break; }
      set $token_password_file /etc/nginx/secrets/.htpasswd;
      if (-f $token_grant_file) { set $token_password_file /etc/nginx/secrets/narrowed.htpasswd; }
      if ($request_refusal = 401) { set $token_password_file /dev/null; }

      # The chart fixes the password file of its locations. So every request first passes a location that checks the
      # chosen file, also with basicAuth.enabled: false, and the chart's locations accept what has passed there.
      set $token_uri $uri;
      rewrite ^ /token/check;
      location = /token/check {
        internal;
        satisfy all;
        auth_request off;
        auth_basic_user_file $token_password_file;
        try_files /dev/null @token_checked;
      }
      location @token_checked {
        set $token_checked yes;
        rewrite ^ $token_uri last;
      }
      satisfy any;
      auth_request /token/checked;
      location = /token/checked {
        internal;
        if ($token_checked = yes) { return 204; }
        return 403;
      }

      proxy_set_header X-Scope-OrgID $request_tenants;
      grpc_set_header X-Scope-OrgID $request_tenants;
      proxy_set_header Authorization "";
      grpc_set_header Authorization "";
