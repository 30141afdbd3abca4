(** * What is proved

    This file states the claim of docs/spec/consensus.md, Safety, and its hypotheses. It contains no proof. To trust
    the result you have to read this file only: Coq checks that Safety.v proves [Claim].

    The model has no time, no network and no state of a node. A run is described by the votes that were ever signed
    in it, so the claim holds for every order, delay and loss of messages. *)

From Coq Require Import List.
Import ListNotations.

Definition epoch := nat.
Definition view := nat.

(** A validator is a consensus key. *)
Definition validator := nat.

(** ** Blocks

    A header names its parent by a hash. We assume that hashes do not collide, so a block determines all its
    ancestors. [content] stands for the rest of the block. *)

Inductive block :=
| Genesis
| Child (parent : block) (content : nat).

(** [a <<= b] means that [a] is [b] or an ancestor of [b]. *)
Reserved Notation "a <<= b" (at level 70).
Inductive ancestor (a : block) : block -> Prop :=
| ancestor_self : a <<= a
| ancestor_child b content : a <<= b -> a <<= Child b content
where "a <<= b" := (ancestor a b).

Definition on_one_chain (a b : block) : Prop := a <<= b \/ b <<= a.

(** ** Powers and quorums *)

(** A validator set lists any number of validators, each with any power. *)
Definition validator_set := list (validator * nat).

(** The sum of the powers of those validators of a set that [chosen] selects. *)
Fixpoint power (set : validator_set) (chosen : validator -> bool) : nat :=
  match set with
  | [] => 0
  | (who, units) :: rest => (if chosen who then units else 0) + power rest chosen
  end.

Definition total (set : validator_set) : nat := power set (fun _ => true).

(** 3P >= 2W, which is the rule of VotingPower.isQuorumOf. *)
Definition quorum (set : validator_set) (signers : validator -> bool) : Prop :=
  3 * power set signers >= 2 * total set.

(** ** Runs *)

(** The subject of a vote in view [v] of epoch [e]. [p] is the parent view. *)
Inductive subject :=
| Notarize (e : epoch) (v p : view) (b : block)
| Nullify (e : epoch) (v : view)
| Finalize (e : epoch) (v p : view) (b : block).

Record run := {
  (** Whether a validator ever signs a subject. Signatures cannot be forged, so there are no other votes. A
      signature that a crash destroys before anybody else has seen it does not count. *)
  signed : validator -> subject -> Prop;

  (** Whether a validator follows the rules in its votes for an epoch. The others may sign anything. *)
  honest : epoch -> validator -> bool;

  (** The set that a block names for the epoch that begins on it. *)
  set_after : block -> validator_set;

  (** [is_last start b] says that [b] ends the epoch that begins on [start]. The code decides this by the times of the
      two blocks. The proof holds for any rule. *)
  is_last : block -> block -> Prop
}.

Section Definitions.
  Variable r : run.

  (** ** Certificates and final blocks

      A vote names its epoch only by number. Which votes are a quorum depends on the block [start] on which a node
      has begun that epoch. We do not assume that nodes agree on this block: step 7 proves it. *)

  (** A quorum has signed the subject. The certificate counts even if nobody has assembled it, or an attacker hides it. *)
  Definition certificate (start : block) (s : subject) : Prop :=
    exists signers, quorum (set_after r start) signers /\ forall who, signers who = true -> signed r who s.

  (** View [v] has a notarization or a finalization of [b]. View 0 stands for the block that the epoch begins on. *)
  Definition certified (e : epoch) (start : block) (v : view) (b : block) : Prop :=
    (v = 0 /\ b = start)
    \/ (exists p, certificate start (Notarize e v p b))
    \/ (exists p, certificate start (Finalize e v p b)).

  (** A finalization makes its block and all ancestors of that block final. *)
  Definition final_in (e : epoch) (start b : block) : Prop :=
    exists v p tip, certificate start (Finalize e v p tip) /\ b <<= tip.

  (** [b] is a last block of the epoch, and is final. *)
  Definition ends (e : epoch) (start b : block) : Prop :=
    start <<= b /\ is_last r start b /\ final_in e start b.

  (** The blocks on which a node may begin an epoch: genesis, and then any final last block of the epoch before. *)
  Inductive begins : epoch -> block -> Prop :=
  | begins_first : begins 1 Genesis
  | begins_next e start b : begins e start -> ends e start b -> begins (S e) b.

  (** Some node that follows the chain from genesis may take [b] for final. *)
  Definition final (b : block) : Prop :=
    exists e start, begins e start /\ final_in e start b.

  (** ** Hypotheses *)

  (** 3F < W in every epoch. *)
  Definition byzantine_below_a_third : Prop :=
    forall e start, begins e start ->
      3 * power (set_after r start) (fun who => negb (honest r e who)) < total (set_after r start).

  (** H1: an honest validator signs at most one notarize subject in a round. *)
  Definition H1 : Prop :=
    forall who e v p b p' b', honest r e who = true ->
      signed r who (Notarize e v p b) -> signed r who (Notarize e v p' b') -> p = p' /\ b = b'.

  (** H2: it signs at most one finalize subject in a round. *)
  Definition H2 : Prop :=
    forall who e v p b p' b', honest r e who = true ->
      signed r who (Finalize e v p b) -> signed r who (Finalize e v p' b') -> p = p' /\ b = b'.

  (** H3: it never signs both a nullify and a finalize in a round. *)
  Definition H3 : Prop :=
    forall who e v p b, honest r e who = true ->
      signed r who (Nullify e v) -> signed r who (Finalize e v p b) -> False.

  (** In H4 to H6, [start] is the block on which the validator had begun the epoch when it signed. Where the rules
      say that it holds a certificate, the proof needs only that the certificate exists. *)

  (** H4: it signs a notarize only if the parent view is earlier and certifies the block's parent or the block
      itself, and every view between the two is nullified. *)
  Definition H4 : Prop :=
    forall who e v p b, honest r e who = true -> signed r who (Notarize e v p b) ->
      exists start, begins e start
        /\ p < v
        /\ (exists base, certified e start p base /\ (b = base \/ exists content, b = Child base content))
        /\ (forall between, p < between < v -> certificate start (Nullify e between)).

  (** H5: it signs a finalize only for a subject that is notarized. *)
  Definition H5 : Prop :=
    forall who e v p b, honest r e who = true -> signed r who (Finalize e v p b) ->
      exists start, begins e start /\ certificate start (Notarize e v p b).

  (** H6: it signs no notarize for a child of a last block of the epoch. *)
  Definition H6 : Prop :=
    forall who e v p parent content, honest r e who = true -> signed r who (Notarize e v p (Child parent content)) ->
      exists start, begins e start /\ ~ is_last r start parent.

  Definition hypotheses : Prop := byzantine_below_a_third /\ H1 /\ H2 /\ H3 /\ H4 /\ H5 /\ H6.
End Definitions.

(** ** The claim

    Any two final blocks, of whichever epochs, are equal, or one is an ancestor of the other. *)
Definition Claim : Prop :=
  forall r, hypotheses r -> forall a b, final r a -> final r b -> on_one_chain a b.
