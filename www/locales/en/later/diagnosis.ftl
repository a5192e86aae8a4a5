### Why a cluster is down: causes and their evidence.
