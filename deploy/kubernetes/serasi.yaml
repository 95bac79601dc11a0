# A balai whose node is hosted. One replica, always: two processes on one data
# folder are refused by the folder's lock, and a node is never scaled. Fill in
# advertise and people-url before the first start, and make the secret:
#   kubectl create secret generic serasi-root --from-file=passphrase=FILE
# The first start is by hand (first.yaml), as the guide says under "Kubernetes".
# For Kubernetes 1.32 and later.
apiVersion: v1
kind: ConfigMap
metadata:
  name: serasi
data:
  serasi.yaml: |
    listen: 0.0.0.0:7400
    # A name for the outside address of the Service serasi-balai.
    advertise: serasi.balai.example:7400
    people: 0.0.0.0:8400
    # What staff type; links and certificate are made for it. If the ingress shows
    # a certificate of its own, also name its addresses in people-proxy.
    people-url: https://pegawai.balai.example
    # For families and partners; add the port to a Service and to the NetworkPolicy too.
    # public: 0.0.0.0:9400
    profile: wan
    key: passphrase
    passphrase-file: /run/serasi/passphrase
    log-format: json
---
apiVersion: v1
kind: Service
metadata:
  name: serasi
spec:
  clusterIP: None
  selector: {app: serasi}
  ports:
    - {name: balai, port: 7400, targetPort: balai}
    - {name: people, port: 8400, targetPort: people}
---
# Other balai come in here, by plain TCP: the nodes check each other's keys.
apiVersion: v1
kind: Service
metadata:
  name: serasi-balai
spec:
  type: LoadBalancer
  externalTrafficPolicy: Local # the node limits handshakes by the caller's address
  publishNotReadyAddresses: true # it votes and relays before it can serve staff
  selector: {app: serasi}
  ports:
    - {name: balai, port: 7400, targetPort: balai}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: serasi
spec:
  serviceName: serasi
  replicas: 1
  selector:
    matchLabels: {app: serasi}
  template:
    metadata:
      labels: {app: serasi}
    spec:
      # SERASI_ variables are settings; those of services would be unknown ones.
      enableServiceLinks: false
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        fsGroupChangePolicy: OnRootMismatch # else each mount opens the key files to the group
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: serasi
          image: serasi
          args: [run, --config, /etc/serasi/serasi.yaml]
          env:
            - {name: SERASI_DIR, value: /data/serasi}
            - {name: TMPDIR, value: /data}
            - {name: GOMEMLIMIT, value: 900MiB}
          ports:
            - {name: balai, containerPort: 7400}
            - {name: people, containerPort: 8400}
          # Alive is whether it answers at all; being cut off from other balai is
          # no reason to kill a node.
          livenessProbe:
            tcpSocket: {port: people}
            periodSeconds: 30
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /readyz, port: people, scheme: HTTPS}
            periodSeconds: 15
          resources:
            requests: {cpu: 100m, memory: 256Mi}
            limits: {memory: 1Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: settings, mountPath: /etc/serasi, readOnly: true}
            - {name: root, mountPath: /run/serasi, readOnly: true}
      volumes:
        - {name: settings, configMap: {name: serasi}}
        - {name: root, secret: {secretName: serasi-root, defaultMode: 0440}}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOncePod]
        resources:
          requests: {storage: 20Gi}
---
# The port between balai takes calls from anywhere, for keys and not addresses
# say who calls; people come through the ingress of the balai only.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: serasi
spec:
  podSelector:
    matchLabels: {app: serasi}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: 7400}]
    - ports: [{port: 8400}]
      from:
        - namespaceSelector:
            matchLabels: {serasi.people: "true"}
