### Why the file in an embed's `src` cannot be opened.

source-failed = Cannot open { $file }. { $reason }
source-not-found = The file was not found. Check the path, and that the site publishes the file.
source-http-error = The server answered with HTTP status { $status }.
source-unreachable = The download failed. Check the connection. A file on another site needs CORS headers.
source-too-large = The limit is { $each } MB for a file, and { $total } MB and { $count } files for a project.
source-unreadable = Reason: { $reason }.
source-unknown-kind = It is not a Compose file, a zip with a Compose file, an exercise, a saved run or the output of redis-cli --cluster create.
source-no-servers = It has no Redis server that can run.
address-bad-create = “create” must be lab, steps, or the complete value that Share wrote.
address-bad-step = Creating a cluster has no step “{ $name }”. Steps: { $all }.
