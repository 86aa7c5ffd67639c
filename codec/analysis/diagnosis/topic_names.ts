// Puts the names of topics into findings. A rule keeps a topic as the messages had it at the time,
// which can be an ID whose name the capture reveals only later, or never.

import { toArgument } from "../../platform/shell.ts";
import { formatName, quoteName } from "../text/strings.ts";
import { Names } from "../traffic/evidence.ts";
import type { TopicIds } from "../traffic/topic_ids.ts";
import { formatClientCommand } from "./advice.ts";
import type { Link, Report } from "./rule.ts";
import { joinSentences } from "./wording.ts";

/** A word that may be a topic ID, in quotes or followed by a partition's index. */
const POSSIBLE_ID = /"([\w-]{22})"|(?<![\w.-])[\w-]{22}(?=-\d+(?![\w-]))/g;
const INFERENCE_NOTE = "Some messages have only the topic's ID, so its name is inferred.";

/** Returns a report with names in place of IDs. It points out each ID that remains. */
export function nameTopics(report: Report, topicIds: TopicIds): Report {
  const unnamed = new Set<string>();
  const rename = (text: string) =>
    replaceIds(text, topicIds, (id) => {
      unnamed.add(id);
      return id;
    });
  const [title, detail] = [rename(report.title), rename(report.detail)];
  const [id] = unnamed;
  const [connection] = report.evidence.connections;
  const command = id && !report.command &&
    formatClientCommand("topics", connection, {}, [toArgument`${id}`]);
  const note = id &&
    `The capture has ${new Names(unnamed).after("the topic ID")}, but no name.`;
  const words = title.split(/,? /).flatMap((word) => [word, word.replace(/-\d+$/, "")]);
  const inferred = topicIds.listInferred().filter((name) =>
    words.includes(quoteName(name)) || words.includes(formatName(name))
  );
  return {
    ...report,
    title: title.replace(/(?<=\btopic )\S+/g, (word) => unnamed.has(word) ? `ID ${word}` : word),
    detail: joinSentences(detail, inferred.length > 0 && INFERENCE_NOTE, note),
    advice: joinSentences(report.advice, command && "This command prints the topic's name."),
    command: command || report.command,
    explains: report.explains?.map((link) => rename(link) as Link) ?? [],
    symptomOf: report.symptomOf?.map((link) => rename(link) as Link) ?? [],
  };
}

/** Returns a check's subject, such as `topic "orders"` or `topic ID 7kfPnw39Tg2pabCvwJWT1A`. */
export function nameSubject(subject: string, topicIds: TopicIds): string {
  return replaceIds(subject, topicIds, (id) => `ID ${id}`);
}

function replaceIds(
  text: string,
  topicIds: TopicIds,
  formatUnnamed: (id: string) => string,
): string {
  return text.replace(POSSIBLE_ID, (word, quoted: string | undefined) => {
    const id = quoted ?? word;
    if (topicIds.isUnnamed(id)) return formatUnnamed(id);
    return (quoted ? quoteName : formatName)(topicIds.resolve(id));
  });
}
