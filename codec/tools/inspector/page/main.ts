// The page's entry point. It connects the views to the elements of index.html.

/// <reference lib="dom" />

const actions = new Actions(byId("worker-source").textContent ?? "");
setUpStartScreen(actions);
setUpToolbar(actions);
new EventList(actions);
setUpDetailsPane(actions);
new FieldTree(actions);
new HexView(actions);
new ConnectionList(actions);
setUpSummaryTab(actions);
new PodsTab(actions);
setUpShortcuts(actions, new FilterBar(actions));
