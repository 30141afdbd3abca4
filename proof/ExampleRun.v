(** * A run that satisfies the hypotheses

    If the hypotheses contradicted each other, or allowed no final block, the claim would be true and worthless. This
    run shows that they do not. Mallory is Byzantine, and signs every subject that there is.

<<
    epoch  view  what happens
      1     1    b1 is notarized and finalized.
      1     2    Mallory proposes two blocks. With her votes, one is notarized and the view is nullified.
      1     3    b2, the last block of the epoch, builds on view 1. It is notarized, and the view is nullified.
      1     4    b2 is proposed again, and finalized.
      2     1    Dave has replaced Carol, and the powers have changed. b3 is finalized with Mallory's vote.

    Genesis --- b1 --- b2 --- b3
                 \---- abandoned
                  \--- rival
>> *)

From Coq Require Import Arith Lia List.
From Quorate Require Import Model Safety.
Import ListNotations.

Definition alice := 0.
Definition bob := 1.
Definition carol := 2.
Definition dave := 3.
Definition mallory := 4.

Definition b1 := Child Genesis 0.
Definition abandoned := Child b1 1.
Definition rival := Child b1 2.
Definition b2 := Child b1 3.
Definition b3 := Child b2 4.

(** The honest validators that sign each subject. *)
Inductive voters : subject -> list validator -> Prop :=
| notarize_b1 : voters (Notarize 1 1 0 b1) [alice; bob; carol]
| finalize_b1 : voters (Finalize 1 1 0 b1) [alice; bob; carol]
| notarize_abandoned : voters (Notarize 1 2 1 abandoned) [alice; bob]
| notarize_rival : voters (Notarize 1 2 1 rival) [carol]
| finalize_abandoned : voters (Finalize 1 2 1 abandoned) [bob]
| nullify_2 : voters (Nullify 1 2) [alice; carol]
| notarize_b2 : voters (Notarize 1 3 1 b2) [alice; bob; carol]
| nullify_3 : voters (Nullify 1 3) [alice; bob; carol]
| notarize_b2_again : voters (Notarize 1 4 3 b2) [alice; bob; carol]
| finalize_b2 : voters (Finalize 1 4 3 b2) [alice; bob; carol]
| notarize_b3 : voters (Notarize 2 1 0 b3) [alice; bob; dave]
| finalize_b3 : voters (Finalize 2 1 0 b3) [alice; dave].

Definition example : run := {|
  signed who s := who = mallory \/ exists some, voters s some /\ In who some;
  honest _ who := negb (who =? mallory);
  set_after b :=
    match b with
    | Genesis => [(alice, 3); (bob, 2); (carol, 2); (mallory, 3)]
    | _ => [(alice, 1); (bob, 1); (dave, 1); (mallory, 1)]
    end;
  is_last start b := start = Genesis /\ b = b2
|}.

(** ** Certificates *)

Definition among (some : list validator) (who : validator) : bool := existsb (Nat.eqb who) some.

Lemma with_mallory start s some (set := set_after example start) :
  voters s some -> (2 * total set <=? 3 * power set (among (mallory :: some))) = true -> certificate example start s.
Proof.
  intros Hvoters Hquorum. exists (among (mallory :: some)). split.
  - apply Nat.leb_le, Hquorum.
  - intros who Hwho. apply existsb_exists in Hwho as (same & Hin & Hsame). apply Nat.eqb_eq in Hsame as <-.
    destruct Hin as [<- | Hin]; [left | right]; eauto.
Qed.

(** Proves that a certificate exists: looks up its voters, and adds up their power. *)
Ltac count_votes := eapply with_mallory; [constructor | reflexivity].

Lemma second_epoch : begins example 2 b2.
Proof.
  apply (begins_next _ 1 Genesis); [apply begins_first |]. repeat split.
  - repeat constructor.
  - exists 4, 3, b2. split; [count_votes | apply ancestor_self].
Qed.

(** ** The hypotheses hold *)

Lemma honest_vote e who s :
  honest example e who = true -> signed example who s -> exists some, voters s some /\ In who some.
Proof. intros Hhonest [-> | Hvote]; [discriminate | exact Hvote]. Qed.

(** Goes through all honest votes that have the form of [Hsigned]. *)
Ltac each_vote Hhonest Hsigned :=
  let Hvoters := fresh in destruct (honest_vote _ _ _ Hhonest Hsigned) as (? & Hvoters & ?); inversion Hvoters; subst.

(** Refutes that one validator is in two lists that have nobody in common. *)
Ltac different_voters := simpl in *; unfold alice, bob, carol, dave in *; exfalso; lia.

Lemma example_bound : byzantine_below_a_third example.
Proof. intros e [| parent content] _; compute; lia. Qed.

Lemma example_h1 : H1 example.
Proof.
  intros who e v p b p' b' Hhonest Hone Hother.
  each_vote Hhonest Hone; each_vote Hhonest Hother; auto; different_voters.
Qed.

Lemma example_h2 : H2 example.
Proof. intros who e v p b p' b' Hhonest Hone Hother. each_vote Hhonest Hone; each_vote Hhonest Hother; auto. Qed.

Lemma example_h3 : H3 example.
Proof.
  intros who e v p b Hhonest Hnullify Hfinalize.
  each_vote Hhonest Hnullify; each_vote Hhonest Hfinalize; different_voters.
Qed.

(** Names the block on which the vote's epoch begins. *)
Ltac in_its_epoch := eexists; split; [apply begins_first || apply second_epoch |].

Lemma example_h4 : H4 example.
Proof.
  assert (certified example 1 Genesis 0 Genesis) by (left; auto).
  assert (certified example 1 Genesis 1 b1) by (right; left; exists 0; count_votes).
  assert (certified example 1 Genesis 3 b2) by (right; left; exists 1; count_votes).
  assert (certified example 2 b2 0 b2) by (left; auto).
  intros who e v p b Hhonest Hsigned. each_vote Hhonest Hsigned; in_its_epoch.
  all: split; [lia | split; [eexists; split; [eassumption |] | intros between Hbetween]].
  (* The block is that of its parent view, or a child of it. *)
  all: try solve [left; reflexivity | right; eexists; reflexivity].
  (* Only the proposal of view 3 skips a view. *)
  all: try (exfalso; lia).
  replace between with 2 by lia. count_votes.
Qed.

Lemma example_h5 : H5 example.
Proof. intros who e v p b Hhonest Hsigned. each_vote Hhonest Hsigned; in_its_epoch; count_votes. Qed.

Lemma example_h6 : H6 example.
Proof.
  intros who e v p parent content Hhonest Hsigned.
  each_vote Hhonest Hsigned; in_its_epoch; intros (Hstart & Hparent); discriminate.
Qed.

Theorem example_satisfies_the_hypotheses : hypotheses example.
Proof.
  exact (conj example_bound (conj example_h1 (conj example_h2 (conj example_h3
    (conj example_h4 (conj example_h5 example_h6)))))).
Qed.

(** ** The run is not trivial *)

Theorem example_has_a_byzantine_validator : forall s, signed example mallory s.
Proof. left. reflexivity. Qed.

Theorem example_has_a_view_that_is_notarized_and_nullified :
  certificate example Genesis (Notarize 1 2 1 abandoned) /\ certificate example Genesis (Nullify 1 2).
Proof. split; count_votes. Qed.

Theorem example_has_final_blocks_in_two_epochs : final example b1 /\ final example b2 /\ final example b3.
Proof.
  repeat split.
  - exists 1, Genesis. split; [apply begins_first |]. exists 1, 0, b1. split; [count_votes | apply ancestor_self].
  - exists 1, Genesis. split; [apply begins_first |]. exists 4, 3, b2. split; [count_votes | apply ancestor_self].
  - exists 2, b2. split; [apply second_epoch |]. exists 1, 0, b3. split; [count_votes | apply ancestor_self].
Qed.

(** The claim applies: the block of view 2 is notarized, and Bob and Mallory voted to finalize it, but it is not final. *)
Theorem example_abandons_a_notarized_block : ~ final example abandoned.
Proof.
  intros Hfinal. destruct example_has_final_blocks_in_two_epochs as (_ & Hb2 & _).
  destruct (safety example example_satisfies_the_hypotheses _ _ Hfinal Hb2) as [Hchain | Hchain];
    destruct (ancestor_is_lower _ _ Hchain) as [Hsame | Hlower]; try discriminate; simpl in Hlower; lia.
Qed.
