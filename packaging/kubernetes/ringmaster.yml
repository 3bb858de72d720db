# A closed cluster of three nodes. The manual's page Deploy makes the secret. No container engine has run this file;
# a test runs the unpacked image with its command line, in three network namespaces.
apiVersion: v1
kind: Service
metadata:
  name: ringmaster
spec:
  clusterIP: None
  # New nodes must find each other before any of them is ready.
  publishNotReadyAddresses: true
  selector: {app: ringmaster}
  ports:
    - {name: https, port: 8101}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: ringmaster
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: ringmaster}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: ringmaster
spec:
  serviceName: ringmaster
  replicas: 3
  # By default the second pod waits until the first is ready, while the first waits for the other two.
  podManagementPolicy: Parallel
  # A pod returns at a new address, and DNS may answer with the old one for 30 s. Until then the members cannot reach
  # the pod, so the next one must not stop. See also the readiness probe.
  minReadySeconds: 30
  selector:
    matchLabels: {app: ringmaster}
  template:
    metadata:
      labels: {app: ringmaster}
    spec:
      securityContext:
        runAsNonRoot: true
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app: ringmaster}
      containers:
        - name: ringnode
          image: localhost/ringmaster:0.4.0 # of "packaging/package --image"
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          env:
            - name: POD
              valueFrom:
                fieldRef: {fieldPath: metadata.name}
          args:
            - --name=$(POD)
            - --data=/data/node
            - --http=0.0.0.0:8101
            - --peer=0.0.0.0:7101
            - --advertise=$(POD).ringmaster
            - --discover=dns:ringmaster:7101
            - --tls-ca=/tls/ca.crt
            - --tls-cert=/tls/$(POD).crt
            - --tls-key=/tls/$(POD).key
            - --drain-delay=5s
          readinessProbe:
            httpGet: {scheme: HTTPS, port: 8101, path: /health}
            # Outlasts the old address in DNS where minReadySeconds does not count, as in an eviction.
            initialDelaySeconds: 35
            periodSeconds: 2
          resources:
            requests: {cpu: "1", memory: 512Mi}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: tls, mountPath: /tls, readOnly: true}
      volumes:
        - name: tls
          secret: {secretName: ringmaster-tls, defaultMode: 0440}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 10Gi}
