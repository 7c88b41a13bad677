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
- id: ackboard-search
  name: ackboard search
  description: Injects faults at every point of scenario files and fails if one violates a goal
  entry: package/released.cjs search --quiet --allow-empty
  language: script
  files: (^|/)scenarios/.*\.json$
  exclude: \.schema\.json$
