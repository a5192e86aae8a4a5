### The playground’s bar, and the menu More.

bar-name = Cluster controls
bar-nodes = Nodes
bar-keys = Keys
bar-failures = Failures
bar-column = Control panel
more-lab = This lab
more-explore = Explore
more-node = Node details
more-client = Client settings
more-tour = Tour
address-unknown-tab = The option tabs names “{ $name }”, which is not a tab. Tabs: nodes, keys, failures.
