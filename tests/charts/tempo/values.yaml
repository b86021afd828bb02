everything: false # multitenancy and a tenant
