# A campaign of 200,000 runs in eight parts on Kubernetes: an indexed job, each of whose pods finds its part in
# JOB_COMPLETION_INDEX. The image holds the program; the volume is one that all pods may write to, and afterwards
#
#   bellwether fuzz --merge /results
#
# reads what lies there. Exit code 1 is a finding, not a mishap: the same part would only find it again.
apiVersion: batch/v1
kind: Job
metadata:
  name: bellwether-fuzz
spec:
  completionMode: Indexed
  completions: 8
  parallelism: 8
  backoffLimitPerIndex: 3
  podFailurePolicy:
    rules:
      - action: FailIndex
        onExitCodes: {containerName: fuzz, operator: In, values: [1, 2]}
      - action: Ignore
        onPodConditions: [{type: DisruptionTarget}]
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: fuzz
          image: bellwether:0.6.0
          command: [bellwether, fuzz, --runs, "200000", --shard, "*/8", --out, /results]
          resources:
            requests: {cpu: "1", memory: 256Mi}
          volumeMounts:
            - {name: results, mountPath: /results}
      volumes:
        - name: results
          persistentVolumeClaim: {claimName: bellwether-results}
