# The first start of a hosted balai, by hand: fill in the invitation and the zone,
# and read the fingerprint and the code of the first account in the log. It takes
# the volume that the node will have, which must not run meanwhile. A first balai
# founds a federation the same way, with the arguments of init.
# The recovery sheet stays in the pod's memory, and out of the log. Read it through
# the second container, and print it before you delete the pod.
# For Kubernetes 1.32 and later.
apiVersion: v1
kind: Pod
metadata:
  name: serasi-first
spec:
  restartPolicy: Never
  enableServiceLinks: false
  automountServiceAccountToken: false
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
      args: [join, INVITATION, --zone, WIB, --config, /etc/serasi/serasi.yaml, --sheet, /dev/shm/sheet.txt]
      env:
        - {name: SERASI_DIR, value: /data/serasi}
        - {name: TMPDIR, value: /data}
      securityContext:
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities: {drop: [ALL]}
      volumeMounts:
        - {name: data, mountPath: /data}
        - {name: settings, mountPath: /etc/serasi, readOnly: true}
        - {name: root, mountPath: /run/serasi, readOnly: true}
    - name: sheet # the image of the node has no cat; a pod's containers share /dev/shm
      image: busybox:1.37
      command: [sleep, infinity]
      securityContext:
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities: {drop: [ALL]}
  volumes:
    - {name: data, persistentVolumeClaim: {claimName: data-serasi-0}}
    - {name: settings, configMap: {name: serasi}}
    - {name: root, secret: {secretName: serasi-root, defaultMode: 0440}}
