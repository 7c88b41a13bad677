- id: ackboard-check
  name: ackboard check
  description: Validates scenario files without running them
  entry: package/released.cjs check
  language: script
  files: (^|/)scenarios/.*\.json$
  exclude: \.schema\.json$
- id: ackboard-run
  name: ackboard run
  description: Simulates scenario files and fails if a design misses a goal
  entry: package/released.cjs run --quiet
  language: script
  files: (^|/)scenarios/.*\.json$
  exclude: \.schema\.json$
