(** * The proof of safety

    The theorems have the names of the steps in docs/spec/consensus.md, Safety. Model.v defines their terms. *)

From Coq Require Import Arith Lia List.
From Quorate Require Import Model.

(** ** Ancestors *)

Fixpoint height (b : block) : nat :=
  match b with
  | Genesis => 0
  | Child parent _ => S (height parent)
  end.

Lemma ancestor_trans a b c : a <<= b -> b <<= c -> a <<= c.
Proof. intros Hab Hbc. induction Hbc; auto using ancestor_child. Qed.

Lemma ancestor_is_lower a b : a <<= b -> a = b \/ height a < height b.
Proof. induction 1 as [| b content _ [-> | Hlower]]; simpl; auto. Qed.

Lemma ancestor_antisym a b : a <<= b -> b <<= a -> a = b.
Proof.
  intros Hab Hba.
  destruct (ancestor_is_lower _ _ Hab), (ancestor_is_lower _ _ Hba); auto. lia.
Qed.

Lemma ancestor_of_child a b content : a <<= Child b content -> a = Child b content \/ a <<= b.
Proof. inversion 1; auto. Qed.

Lemma ancestors_form_one_line a b tip : a <<= tip -> b <<= tip -> on_one_chain a b.
Proof.
  unfold on_one_chain. induction 1 as [| parent content Ha IH]; intros Hb; auto.
  destruct (ancestor_of_child _ _ _ Hb) as [-> | Hparent]; auto using ancestor_child.
Qed.

(** ** Fact 1: any two quorums share an honest validator *)

(** Unless two groups share an honest validator, only Byzantine power is counted twice in their sum. *)
Lemma overlap set (one other is_honest : validator -> bool) :
  (exists who, one who = true /\ other who = true /\ is_honest who = true)
  \/ power set one + power set other <= total set + power set (fun who => negb (is_honest who)).
Proof.
  unfold total. induction set as [| [who units] rest [Hshared | Hsum]]; simpl; auto.
  destruct (one who) eqn:Hone, (other who) eqn:Hother, (is_honest who) eqn:Hhonest; simpl; try (right; lia).
  left. exists who. auto.
Qed.

Theorem fact_1_quorums_share_an_honest_validator set one other is_honest :
  3 * power set (fun who => negb (is_honest who)) < total set ->
  quorum set one -> quorum set other ->
  exists who, one who = true /\ other who = true /\ is_honest who = true.
Proof.
  unfold quorum. intros Hbound Hone Hother.
  destruct (overlap set one other is_honest); [assumption | lia].
Qed.

Section Run.
  Variable r : run.
  Hypothesis bound : byzantine_below_a_third r.
  Hypothesis h1 : H1 r.
  Hypothesis h3 : H3 r.
  Hypothesis h4 : H4 r.
  Hypothesis h5 : H5 r.
  Hypothesis h6 : H6 r.
  (** H2 is not needed: see [h2_follows] below. *)

  (** ** Steps 1 to 6: one epoch

      These steps assume that all nodes begin the epoch on the same block. Step 7 shows that they do. *)
  Section Epoch.
    Variable e : epoch.
    Variable start : block.
    Hypothesis begun : begins r e start.
    Hypothesis agreed : forall other, begins r e other -> other = start.

    Let notarized v p b := certificate r start (Notarize e v p b).
    Let nullified v := certificate r start (Nullify e v).
    Let finalized v p b := certificate r start (Finalize e v p b).

    Lemma honest_signer_of_both s s' :
      certificate r start s -> certificate r start s' ->
      exists who, honest r e who = true /\ signed r who s /\ signed r who s'.
    Proof.
      intros (one & Hone & Hsigned) (other & Hother & Hsigned').
      destruct (fact_1_quorums_share_an_honest_validator _ one other (honest r e) (bound e start begun) Hone Hother)
        as (who & Hin & Hin' & Hhonest).
      exists who. auto.
    Qed.

    Lemma honest_signer s : certificate r start s -> exists who, honest r e who = true /\ signed r who s.
    Proof. intros Hs. destruct (honest_signer_of_both s s Hs Hs) as (who & Hhonest & Hsigned & _). eauto. Qed.

    (** A notarization has an honest signer, so what H4 and H6 demand of a vote holds for every notarization. *)
    Lemma notarization_obeys_h4 v p b :
      notarized v p b ->
      p < v
      /\ (exists base, certified r e start p base /\ (b = base \/ exists content, b = Child base content))
      /\ (forall between, p < between < v -> nullified between).
    Proof.
      intros Hb. destruct (honest_signer _ Hb) as (who & Hhonest & Hsigned).
      destruct (h4 _ _ _ _ _ Hhonest Hsigned) as (own & Hown & Hrule).
      rewrite (agreed own Hown) in Hrule. exact Hrule.
    Qed.

    Lemma notarization_obeys_h6 v p parent content : notarized v p (Child parent content) -> ~ is_last r start parent.
    Proof.
      intros Hb. destruct (honest_signer _ Hb) as (who & Hhonest & Hsigned).
      destruct (h6 _ _ _ _ _ _ Hhonest Hsigned) as (own & Hown & Hrule).
      rewrite (agreed own Hown) in Hrule. exact Hrule.
    Qed.

    Theorem step_1_one_notarized_subject v p b p' b' : notarized v p b -> notarized v p' b' -> p = p' /\ b = b'.
    Proof.
      intros Hb Hb'. destruct (honest_signer_of_both _ _ Hb Hb') as (who & Hhonest & Hsigned & Hsigned').
      exact (h1 _ _ _ _ _ _ _ Hhonest Hsigned Hsigned').
    Qed.

    Theorem step_2_finalized_subject_is_notarized v p b : finalized v p b -> notarized v p b.
    Proof.
      intros Hb. destruct (honest_signer _ Hb) as (who & Hhonest & Hsigned).
      destruct (h5 _ _ _ _ _ Hhonest Hsigned) as (own & Hown & Hnotarized).
      rewrite (agreed own Hown) in Hnotarized. exact Hnotarized.
    Qed.

    Lemma certified_is_notarized v b : certified r e start v b -> (v = 0 /\ b = start) \/ exists p, notarized v p b.
    Proof.
      intros [Hstart | [Hnotarized | (p & Hfinalized)]]; auto.
      right. exists p. apply step_2_finalized_subject_is_notarized, Hfinalized.
    Qed.

    Theorem step_3_finalized_round_is_not_nullified v p b : finalized v p b -> ~ nullified v.
    Proof.
      intros Hb Hnullified.
      destruct (honest_signer_of_both _ _ Hnullified Hb) as (who & Hhonest & Hnullify & Hfinalize).
      exact (h3 _ _ _ _ _ Hhonest Hnullify Hfinalize).
    Qed.

    Theorem step_4_later_blocks_descend v p b :
      finalized v p b -> forall w q c, v <= w -> notarized w q c -> b <<= c.
    Proof.
      intros Hfinalized.
      pose proof (step_2_finalized_subject_is_notarized _ _ _ Hfinalized) as Hb.
      destruct (notarization_obeys_h4 _ _ _ Hb) as (Hpv & _).
      induction w as [w IH] using lt_wf_ind. intros q c Hvw Hc.
      destruct (Nat.eq_dec v w) as [<- | Hlater].
      { (* In view v itself, only b is notarized. *)
        destruct (step_1_one_notarized_subject _ _ _ _ _ Hb Hc) as (_ & <-). apply ancestor_self. }
      destruct (notarization_obeys_h4 _ _ _ Hc) as (Hqw & (base & Hbase & Hextends) & Hskipped).
      destruct (le_lt_dec v q) as [Hvq | Hqv].
      - (* The parent view is v or later. Its block descends from b by induction, and c is that block or its child. *)
        destruct (certified_is_notarized _ _ Hbase) as [(Hzero & _) | (q' & Hnotarized)]; [lia |].
        pose proof (IH q Hqw q' base Hvq Hnotarized) as Hdescends.
        destruct Hextends as [-> | (content & ->)]; auto using ancestor_child.
      - (* The parent view is before v. Then v was nullified, which step 3 rules out. *)
        destruct (step_3_finalized_round_is_not_nullified _ _ _ Hfinalized). apply Hskipped. lia.
    Qed.

    Theorem step_5_no_conflict_within_an_epoch a b : final_in r e start a -> final_in r e start b -> on_one_chain a b.
    Proof.
      intros (v & p & tip & Htip & Ha) (v' & p' & tip' & Htip' & Hb).
      destruct (Nat.le_ge_cases v v') as [Horder | Horder].
      - assert (tip <<= tip') by eauto using step_4_later_blocks_descend, step_2_finalized_subject_is_notarized.
        apply (ancestors_form_one_line a b tip'); eauto using ancestor_trans.
      - assert (tip' <<= tip) by eauto using step_4_later_blocks_descend, step_2_finalized_subject_is_notarized.
        apply (ancestors_form_one_line a b tip); eauto using ancestor_trans.
    Qed.

    (** [b] descends from the block that the epoch begins on, and the way there leads through no last block. *)
    Let within_epoch b :=
      start <<= b /\ forall l, start <<= l -> l <<= b -> is_last r start l -> l = b.

    Lemma notarized_is_within_epoch v : forall p b, notarized v p b -> within_epoch b.
    Proof.
      induction v as [v IH] using lt_wf_ind. intros p b Hb.
      destruct (notarization_obeys_h4 _ _ _ Hb) as (Hpv & (base & Hbase & Hextends) & _).
      assert (within_epoch base) as (Hstart & Hno_last).
      { destruct (certified_is_notarized _ _ Hbase) as [(_ & ->) | (q & Hnotarized)].
        - split; auto using ancestor_self, ancestor_antisym.
        - exact (IH p Hpv q base Hnotarized). }
      destruct Hextends as [-> | (content & ->)]; split; auto using ancestor_child.
      (* A last block below the child would be its parent, which H6 forbids. *)
      intros l Hl Hbelow Hlast. destruct (ancestor_of_child _ _ _ Hbelow) as [Hsame | Hparent]; auto.
      destruct (notarization_obeys_h6 _ _ _ _ Hb). rewrite <- (Hno_last l Hl Hparent Hlast). exact Hlast.
    Qed.

    Lemma finalized_is_within_epoch v p b : finalized v p b -> within_epoch b.
    Proof. intros Hb. exact (notarized_is_within_epoch _ _ _ (step_2_finalized_subject_is_notarized _ _ _ Hb)). Qed.

    Theorem step_6_nothing_is_final_beyond_a_last_block l b : ends r e start l -> final_in r e start b -> b <<= l.
    Proof.
      intros (Hstart & Hlast & Hfinal) Hb.
      destruct (step_5_no_conflict_within_an_epoch b l Hb Hfinal) as [Hbelow | Habove]; auto.
      destruct Hb as (v & p & tip & Htip & Hb).
      destruct (finalized_is_within_epoch _ _ _ Htip) as (_ & Hno_last).
      rewrite (Hno_last l Hstart (ancestor_trans _ _ _ Habove Hb) Hlast). exact Hb.
    Qed.

    Theorem step_6_one_final_last_block l l' : ends r e start l -> ends r e start l' -> l = l'.
    Proof.
      intros Hl Hl'.
      apply ancestor_antisym; apply step_6_nothing_is_final_beyond_a_last_block; auto; [apply Hl | apply Hl'].
    Qed.
  End Epoch.

  (** ** Step 7: across epochs *)

  Lemma epochs_count_from_one start : ~ begins r 0 start.
  Proof. inversion 1. Qed.

  Theorem step_7_one_block_begins_an_epoch e start : begins r e start -> forall other, begins r e other -> other = start.
  Proof.
    induction 1 as [| e start l Hbegun IH Hl]; intros other Hother.
    - inversion Hother as [| ? ? ? Hzero]; auto. destruct (epochs_count_from_one _ Hzero).
    - inversion Hother as [| ? start' ? Hbegun' Hl']; subst.
      + destruct (epochs_count_from_one _ Hbegun).
      + rewrite (IH start' Hbegun') in Hl'. exact (step_6_one_final_last_block e start Hbegun IH _ _ Hl' Hl).
  Qed.

  Theorem step_7_later_epochs_build_on_final_blocks e start b :
    begins r e start -> final_in r e start b -> forall e' start', begins r e' start' -> e < e' -> b <<= start'.
  Proof.
    intros Hbegun Hb. pose proof (step_7_one_block_begins_an_epoch _ _ Hbegun) as Hagreed.
    induction 1 as [| e' start' l Hbegun' IH Hl]; intros Hlater.
    - replace e with 0 in Hbegun by lia. destruct (epochs_count_from_one _ Hbegun).
    - destruct (Nat.eq_dec e' e) as [-> | Hother].
      + (* The next epoch begins on the last block of the epoch of b. *)
        rewrite (Hagreed _ Hbegun') in Hl.
        exact (step_6_nothing_is_final_beyond_a_last_block e start Hbegun Hagreed _ _ Hl Hb).
      + (* Each further epoch ends on a descendant of the block that it begins on. *)
        apply (ancestor_trans _ start'); [apply IH; lia | apply Hl].
  Qed.

  Lemma no_conflict_with_a_later_epoch e start a e' start' b :
    begins r e start -> final_in r e start a -> begins r e' start' -> final_in r e' start' b -> e < e' ->
    on_one_chain a b.
  Proof.
    intros Hbegun Ha Hbegun' (v & p & tip & Htip & Hb) Hlater.
    apply (ancestors_form_one_line a b tip); auto. apply (ancestor_trans _ start').
    - exact (step_7_later_epochs_build_on_final_blocks _ _ _ Hbegun Ha _ _ Hbegun' Hlater).
    - apply (finalized_is_within_epoch e' start' Hbegun' (step_7_one_block_begins_an_epoch _ _ Hbegun') _ _ _ Htip).
  Qed.

  Theorem step_7_no_conflict_across_epochs a b : final r a -> final r b -> on_one_chain a b.
  Proof.
    intros (e & start & Hbegun & Ha) (e' & start' & Hbegun' & Hb).
    destruct (Nat.lt_trichotomy e e') as [Hlater | [<- | Hearlier]].
    - exact (no_conflict_with_a_later_epoch _ _ _ _ _ _ Hbegun Ha Hbegun' Hb Hlater).
    - pose proof (step_7_one_block_begins_an_epoch _ _ Hbegun) as Hagreed. rewrite (Hagreed _ Hbegun') in Hb.
      exact (step_5_no_conflict_within_an_epoch e start Hbegun Hagreed _ _ Ha Hb).
    - apply or_comm. exact (no_conflict_with_a_later_epoch _ _ _ _ _ _ Hbegun' Hb Hbegun Ha Hearlier).
  Qed.

  (** While less than a third is Byzantine, a round has one notarization, so H5 leaves only one subject to finalize.
      H2 is a rule of its own because it keeps an honest validator from being slashed even beyond that bound. *)
  Theorem h2_follows : H2 r.
  Proof.
    intros who e v p b p' b' Hhonest Hsigned Hsigned'.
    destruct (h5 _ _ _ _ _ Hhonest Hsigned) as (start & Hbegun & Hb).
    destruct (h5 _ _ _ _ _ Hhonest Hsigned') as (start' & Hbegun' & Hb').
    rewrite (step_7_one_block_begins_an_epoch _ _ Hbegun _ Hbegun') in Hb'.
    exact (step_1_one_notarized_subject e start Hbegun _ _ _ _ _ Hb Hb').
  Qed.
End Run.

Theorem safety : Claim.
Proof.
  intros r (bound & h1 & _ & h3 & h4 & h5 & h6).
  exact (step_7_no_conflict_across_epochs r bound h1 h3 h4 h5 h6).
Qed.
