chart: 4.7.0 # 1.61.3, 2.26.2 or 4.7.0
everything: false # each optional and enterprise component, each receiver, tenants
