# The manifests of shop.json.
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: shop}
spec:
  replicas: 2
  selector:
    matchLabels: &labels {app.kubernetes.io/name: web, canary: "no"}
  template:
    metadata:
      labels: {<<: *labels, version: "1.4"}
    spec:
      containers:
        - name: istio-proxy
          resources: {limits: {cpu: 100m}}
        - name: server
          image: example/web:1.4
          env:
            - {name: ORDERS_URL, value: "http://orders-api.shop.svc.cluster.local/v1"}
            - {name: CATALOG, valueFrom: {configMapKeyRef: {name: addresses, key: catalog}}}
            - {name: THEME, value: mailer}
          resources: {limits: {cpu: 1500m, memory: 512Mi}}
          readinessProbe: {httpGet: {path: /ready, port: 80}, periodSeconds: 5}
---
apiVersion: v1
kind: List
items:
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: addresses, namespace: shop}, data: {catalog: "catalog-service:80"}}
  - apiVersion: v1
    kind: Service
    metadata: {name: web, namespace: shop}
    spec: {type: LoadBalancer, selector: {app.kubernetes.io/name: web}}
  - apiVersion: v1
    kind: Service
    metadata: {name: orders-api, namespace: shop}
    spec: {selector: {app: orders}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: catalog-service, namespace: shop}
spec:
  selector: {matchLabels: {app: catalog}}
  template:
    metadata: {labels: {app: catalog}}
    spec: {containers: [{name: catalog, resources: {limits: {cpu: 1}}}]}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: catalog, namespace: shop}
spec: {scaleTargetRef: {kind: Deployment, name: catalog-service}, minReplicas: 2, maxReplicas: 6}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: orders, namespace: shop}
spec:
  replicas: 3
  selector: {matchLabels: {app: orders}}
  template:
    metadata: {labels: {app: orders}}
    spec:
      containers:
        - name: orders
          env: [{name: DATABASE, value: "postgres://mailer:secret@db/orders"}]
          resources: {limits: {cpu: "1"}}
          livenessProbe: {tcpSocket: {port: 80}, initialDelaySeconds: 20, timeoutSeconds: 2, failureThreshold: 5}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: db, namespace: shop}
spec:
  replicas: 1
  selector: {matchLabels: {app: postgres, tier: data}}
  template:
    metadata: {labels: {app: postgres, tier: data}}
    spec: {containers: [{name: postgres, image: "postgres:16", resources: {limits: {cpu: 4, memory: 8Gi}}}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: mailer, namespace: shop}
spec:
  replicas: 2
  selector: {matchLabels: {app: mailer}}
  template:
    metadata: {labels: {app: mailer}}
    spec: {containers: [{name: mailer}]}
