// Formats the history of each group for the Groups tab.

import { describeGroupHistory } from "../../../analysis/groups/format_groups.ts";
import type { GroupSummary } from "../../../analysis/groups/types.ts";
import type { CaptureSummary } from "../../../analysis/summary/types.ts";
import { formatString } from "../../../analysis/text/strings.ts";
import { formatCount } from "../../../capture/format.ts";
import type { CaptureTime } from "../../../capture/packet.ts";
import { elapsedMs } from "../../../capture/time.ts";
import type { SummaryReport, TextTable } from "../protocol.ts";

const MAX_GROUPS = 50;
const MAX_ROWS = 200;
/** With more members than this, all assignments share one column. */
const MAX_MEMBER_COLUMNS = 8;

/** Returns one table for each group, starting with the group that changed most often. */
export function buildGroupsReport({ groups, start }: CaptureSummary): SummaryReport {
  const shown = [...groups].sort((a, b) => b.changes.length - a.changes.length).slice(
    0,
    MAX_GROUPS,
  );
  const omitted = groups.length - shown.length;
  return {
    totals: omitted > 0 ? [`Not shown: ${formatCount(omitted, "group")} with fewer changes.`] : [],
    tables: shown.map((group) => buildGroupTable(group, start)),
  };
}

function buildGroupTable(group: GroupSummary, start: CaptureTime | undefined): TextTable {
  const history = describeGroupHistory(group);
  const entries = history.slice(-MAX_ROWS);
  const names = [...new Set(entries.flatMap(({ members }) => members.map(([name]) => name)))]
    .sort();
  const hasMemberColumns = names.length <= MAX_MEMBER_COLUMNS;
  const generations = formatCount(
    group.generations.length,
    group.type === "classic" ? "generation" : "epoch",
  );
  const omitted = history.length > MAX_ROWS ? ` (showing the last ${MAX_ROWS} rows)` : "";
  return {
    caption: `${formatString(group.groupId)}: ${group.type} group, ${generations}${omitted}`,
    columns: ["Event", "Time (s)", "Change", ...hasMemberColumns ? names : ["Assignments"]],
    rows: entries.map(({ event, time, text, members }) => [
      `${event}`,
      start && time ? (elapsedMs(start, time) / 1_000).toFixed(3) : "",
      text,
      ...hasMemberColumns
        ? names.map((name) => members.find(([member]) => member === name)?.[1] ?? "")
        : [members.map((member) => member.join(": ")).join("; ")],
    ]),
    filters: entries.map(({ event }) => `id==${event}`),
  };
}
