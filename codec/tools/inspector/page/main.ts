// The page's entry point. It connects the views to the elements of index.html.

import { Actions } from "./actions.ts";
import { setUpDetailsPane } from "./details.ts";
import { byId } from "./dom.ts";
import { EventList } from "./events.ts";
import { FilterBar } from "./filter.ts";
import { FindingList } from "./findings.ts";
import { HexView } from "./hex.ts";
import { Menu } from "./menu.ts";
import { setUpReadAs } from "./read_as.ts";
import { RecordViewer } from "./record_viewer.ts";
import { setUpReportTabs } from "./reports.ts";
import { setUpShortcuts } from "./shortcuts.ts";
import { setUpSplitters } from "./splitter.ts";
import { setUpStartScreen } from "./start_screen.ts";
import { TimelineView } from "./timeline.ts";
import { setUpToolbar } from "./toolbar.ts";
import { FieldTree } from "./tree.ts";

const actions = new Actions(byId("worker-source").textContent ?? "");
setUpStartScreen(actions);
setUpToolbar(actions);
setUpReadAs(actions);
new FindingList(actions);
new TimelineView(actions);
const menu = new Menu(actions);
const filterBar = new FilterBar(actions, menu);
new EventList(actions, filterBar);
setUpDetailsPane(actions, menu);
new FieldTree(actions, filterBar);
new HexView(actions);
new RecordViewer(actions);
setUpSplitters();
setUpReportTabs(actions);
setUpShortcuts(actions, filterBar);
