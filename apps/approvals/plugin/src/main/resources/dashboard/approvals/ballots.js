// Which statements a person can sign on an attempt. This only spares them refusals: the node has the last word.

export const NOUNS = { APPROVE: "approval", REJECT: "rejection", WITHDRAW: "withdrawal" };

const standingVotes = ({ votes }, name) =>
  votes.filter((vote) => vote.signer === name && vote.standing === "STANDS" && vote.choice !== "WITHDRAW");

/**
 * The `ballots` for each choice, each with an `attempt`, a `voter` and a `choice`, and a `note` for the person. While a renewal is
 * open, an objection is meant for the approval that it renews too. A requester could otherwise deflect it by opening one.
 *
 * `related` are the other attempts of the renewal. `canSign` tells whether the page can get a signature by a key.
 */
export function offer(attempt, related, voter, canSign) {
  const { choices, note } = offerOn(attempt, voter, canSign);
  const ballots = { APPROVE: [], REJECT: [], WITHDRAW: [] };
  const notes = [note];
  for (const other of related) {
    const approval = standingVotes(other, voter.name).find(({ choice }) => choice === "APPROVE");
    if (approval === undefined) continue;
    // The versions of the two attempts may list different keys for the person.
    const keys = other.voters.filter(
      (one) => one.name === voter.name && canSign(one) && (!one.revoked || one.key === approval.key),
    );
    const own = keys.find(({ key }) => key === voter.key) ?? keys[0];
    const stands = `Your approval of attempt ${other.summary.attempt} stands`;
    if (own === undefined) {
      notes.push(`${stands}, and this page has no key to take it back: use quorate withdraw.`);
      continue;
    }
    notes.push(`${stands}. A rejection or withdrawal covers it too, with a signature of its own.`);
    for (const choice of ["REJECT", "WITHDRAW"])
      ballots[choice].push({ attempt: other, voter: own, choice: own.revoked ? "WITHDRAW" : choice });
  }
  for (const choice of choices) ballots[choice].push({ attempt, voter, choice });
  return { ballots, note: notes.join(" ").trim() };
}

function offerOn(attempt, voter, canSign) {
  const { status } = attempt.summary;
  if (status === "IN_EFFECT" || status === "SUPERSEDED")
    return { choices: [], note: "This amendment takes no more votes." };
  if (!canSign(voter) && voter.host !== undefined)
    return {
      choices: [],
      note: `This passkey works only in the dashboard at ${voter.host}, in a browser that supports passkeys.`,
    };
  if (!canSign(voter))
    return { choices: [], note: "This is not an SSH key: use quorate approve, quorate reject or quorate withdraw." };
  const standing = standingVotes(attempt, voter.name);
  const own = standing.find((vote) => vote.key === voter.key);
  if (voter.revoked) {
    return own === undefined
      ? { choices: [], note: "This key is revoked: use another one, or have the policy amended." }
      : { choices: ["WITHDRAW"], note: "This key is revoked, and can only withdraw its vote." };
  }
  const takesApprovals = ["WAITING", "APPROVED", "REJECTED"].includes(status);
  const choices = [...(takesApprovals ? ["APPROVE"] : []), "REJECT", ...(standing.length > 0 ? ["WITHDRAW"] : [])];
  return {
    choices: choices.filter((choice) => choice !== own?.choice),
    note: noteOn(attempt, voter, own ?? standing[0]),
  };
}

/** An amendment needs approvals under two versions, which may list different keys for one person. */
function noteOn({ summary, voters }, voter, vote) {
  if (vote?.choice === "APPROVE" && summary.missing.includes(voter.name)) {
    const isNew = voters.find(({ key }) => key === vote.key)?.nextVersionOnly;
    const [counted, lacking] = isNew ? ["next", "current"] : ["current", "next"];
    return (
      `Your approval counts only under the ${counted} version. ` +
      `Approve also with a key that the ${lacking} version lists for you.`
    );
  }
  if (vote !== undefined) return `Your ${NOUNS[vote.choice]} stands. A new statement replaces it.`;
  return voter.nextVersionOnly
    ? "This amendment adds this key, so its vote does not count under the current version."
    : "";
}

/** The call of the module that casts a ballot, without its signature. */
export function callOf(
  {
    attempt: {
      summary: { policy, name, amendment, attempt },
    },
    voter,
    choice,
  },
  comment,
) {
  const cast = {
    attempt: { name: { policy, name, amendment }, number: attempt },
    vote: { signer: voter.name, number: voter.nextNumber, choice, comment },
  };
  return choice === "APPROVE" ? { approve: cast } : { oppose: cast };
}
