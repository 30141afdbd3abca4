// The page of a member and its validator: stake, keys, turns, faults and recent blocks.

import { blockLink } from "./blocks.js";
import { code, facts, html, link, mark, note, section, table, tableRow, tone, wrapping } from "./dom.js";
import { findingItems } from "./findings.js";
import { unpunished } from "./evidence.js";
import { ago, bytes, count, instant, label, misbehaviour, percent, whole } from "./format.js";
import { pendingLine } from "./governance.js";
import { addBuiltPages } from "./pages.js";
import { legend, Strip, tally } from "./participation.js";
import { inline, lines } from "./text.js";
import { connectionOf, summarizeHealth } from "./verdict.js";

const SEARCHED_BLOCKS = 100;
const SHOWN_BLOCKS = 10;
const KEYS = 50;

function route() {
  const [, name, skip] = /^#member\/([\w.-]{1,64})(?:\?skip=(\d{1,9}))?$/.exec(location.hash) ?? [];
  return name === undefined
    ? undefined
    : { page: "member", link: "to-node", title: name, name, skip: Number(skip ?? 0) };
}

/** Adds the page. Returns a function that refreshes it. */
export function addMemberPage(connection, onError) {
  const build = async ({ name, skip }) => {
    const details = await connection.find("member.get", { name, offset: skip, limit: KEYS, consistency: "stale" });
    if (details.missing) return { sections: [section(name, note(`The node answers: ${details.missing}.`))] };
    const [set, faults, { blocks }, health, { peers }, { self }] = await Promise.all([
      connection.call("consensus.validators", { participation: true }),
      connection.call("consensus.evidence"),
      connection.call("chain.blocks", { limit: SEARCHED_BLOCKS }),
      connection.call("consensus.health"),
      connection.call("net.peers"),
      connection.call("consensus.state"),
    ]);
    const validator = set.validators.find(({ account }) => account === details.member.account);
    const sections = [
      summary(details, validator, set, health, validator && connectionOf(validator, self, health, peers)),
      turns(validator, set),
      faultsOf(details.member, faults),
      recentBlocks(name, blocks),
      keys(details, skip),
    ];
    return { sections, complete: false };
  };
  return addBuiltPages(route, build, onError);
}

function summary({ member, standing, addresses }, validator, set, health, reach) {
  const { name, status, account, nextSequence, stake, storage } = member;
  const { validators, totalPower } = set;
  const now = health.finalizedTimeMillis + health.sinceFinalizedMillis;
  const changes = set.pending
    .filter((change) => change.member === name)
    .map((change) => html("li", {}, ...pendingLine(change, set, now)));
  const findings = health.findings.filter(({ members }) => members?.includes(name));
  const element = section(
    name,
    html("ul", { class: "findings", "aria-label": "Findings" }, ...findingItems(findings, validators.map(label))),
    facts({
      Connection: reach && html("span", { "data-level": reach.level }, reach.text),
      "Last vote":
        validator && (validator.lastVote ? ago(validator.lastVote.agoMillis) : "none received in this epoch"),
      Member: status,
      Validator: [undefined, "active"].includes(member.validator)
        ? (member.validator ?? "none")
        : `${member.validator}: it ${standing}`,
      Stake: whole(stake),
      Power: validator
        ? `${whole(validator.power)} of ${whole(totalPower)} (${percent(validator.power, totalPower)})`
        : "none in this epoch",
      Pending: changes.length === 0 ? undefined : html("ul", {}, ...changes),
      Reputation: validator?.reputation === undefined ? undefined : percent(validator.reputation, 10_000),
      Budget:
        storage === undefined || status === "expelled"
          ? undefined
          : `${bytes(Math.max(0, storage.balance))} of ${bytes(storage.budget)} left to write, and ` +
            `${bytes(Math.max(0, storage.governanceBalance))} of ${bytes(storage.governanceBudget)} for governance`,
      Account: code(account),
      "Next request": `number ${whole(nextSequence)} of its owner`,
      Nodes: addresses.length === 0 ? undefined : code(html("span", {}, ...lines(addresses.join("\n")))),
    }),
  );
  mark(element, "level", reach?.level === "bad" ? "bad" : summarizeHealth({ ...health, findings }).level);
  return element;
}

function turns(validator, { views }) {
  if (validator === undefined) return section("Turns", note("It is not in the validator set of this epoch."));
  const { participation } = validator;
  if (participation === "") return section("Turns", note("No view has ended since this node started."));
  const { led, failed, voted, late, missing } = tally(participation);
  const strip = new Strip(() => {});
  strip.draw(participation, views);
  return section(
    "Turns",
    html(
      "p",
      {},
      `Of the last ${count(participation.length, "view", "views")}, it led ${whole(led + failed)}, of which ${whole(failed)} failed. `,
      `It voted in ${whole(voted + late)} others, and was missing in ${whole(missing)}.`,
    ),
    strip.element,
    html("p", { class: "legend" }, ...legend()),
  );
}

function faultsOf({ name, account }, { pending, penalties, penaltyCount }) {
  const where = ({ epoch, view }) => `epoch ${whole(epoch)}, view ${whole(view)}`;
  const rows = [
    ...unpunished({ pending, penalties })
      .filter(({ validators }) => validators.some((one) => one.name === name))
      .map((one) => tableRow([tone("bad", misbehaviour(one.reason)), where(one), "–", "not yet"])),
    ...penalties
      .filter((one) => one.account === account)
      .map((one) =>
        tableRow([tone("bad", misbehaviour(one.reason)), where(one), whole(one.penalty), blockLink(one.height)]),
      ),
  ];
  const range = penaltyCount > penalties.length ? ` among the chain's last ${whole(penalties.length)} slashings` : "";
  if (rows.length === 0) return section("Faults", note(`No fault of it is proven${range}.`));
  return section(
    "Faults",
    table(["Fault", "When", "Penalty", "Block"], rows),
    note(html("a", { href: "#evidence" }, "See the evidence")),
  );
}

function recentBlocks(name, blocks) {
  const own = blocks.filter(({ leader }) => leader.name === name);
  const rows = own
    .slice(0, SHOWN_BLOCKS)
    .map(({ height, timeMillis, transactionCount }) =>
      tableRow([blockLink(height), instant(timeMillis), whole(transactionCount)]),
    );
  return section(
    "Recent blocks",
    html("p", {}, `It proposed ${whole(own.length)} of the last ${count(blocks.length, "block", "blocks")}.`),
    rows.length === 0 ? "" : table(["Height", "Time", "Transactions"], rows),
  );
}

function keys({ member, consensusKey, nextConsensusKey, keys: listed, keyCount }, skip) {
  // A post-quantum key has thousands of digits.
  const line = (role, key) =>
    tableRow([wrapping(role), wrapping(code(key.length > 64 ? `${key.slice(0, 64)}…` : key))], key);
  const roleOf = ({ roles, instance, prefixes }) =>
    instance === undefined
      ? roles.join(", ")
      : html("span", {}, `instance ${instance}`, ...prefixes.flatMap((prefix) => [" ", code(inline(prefix))]));
  const rows = [
    ...(consensusKey === undefined || skip > 0 ? [] : [line("consensus", consensusKey)]),
    ...(nextConsensusKey === undefined || skip > 0 ? [] : [line("next consensus", nextConsensusKey)]),
    ...listed.map((key) => line(roleOf(key), key.key)),
  ];
  const page = (from, text) => link(`#member/${member.name}${from > 0 ? `?skip=${from}` : ""}`, text);
  const pages = [
    ...(skip > 0 ? [page(skip - KEYS, "Earlier keys")] : []),
    ...(skip + listed.length < keyCount ? [page(skip + KEYS, "Further keys")] : []),
  ];
  return section(
    "Keys",
    table(["Role", "Key"], rows),
    pages.length === 0 ? "" : html("p", { class: "pager" }, ...pages),
  );
}
