------------------------------ MODULE Election ------------------------------
(* The elections of Raft (Ongaro and Ousterhout 2014, 5.2) without a log, crashes or lost messages.
   election.c is the same as a model of Spacelike. *)
EXTENDS Naturals, FiniteSets

CONSTANTS Nodes, Timeouts

VARIABLES node,     \* the state of each node
          messages, \* in flight
          elected,  \* pairs of a term and its leader
          fired     \* timeouts so far

Node == 1..Nodes

Follower(n, term, vote) == [node[n] EXCEPT !.term = term, !.vote = vote, !.role = "follower", !.votes = {}]

Init == /\ node = [n \in Node |-> [term |-> 0, vote |-> 0, role |-> "follower", votes |-> {}, timeouts |-> 0]]
        /\ messages = {}
        /\ elected = {}
        /\ fired = 0

TimeOut(n) ==
    LET term == node[n].term + 1 IN
    /\ fired < Timeouts
    /\ fired' = fired + 1
    /\ node' = [node EXCEPT ![n] = [term |-> term, vote |-> n, role |-> "candidate", votes |-> {n},
                                    timeouts |-> @.timeouts + 1]]
    /\ messages' = messages \cup {[type |-> "ask", from |-> n, to |-> other, term |-> term] : other \in Node \ {n}}
    /\ UNCHANGED elected

Ask(m) ==
    LET own == node[m.to]
        grants == m.term > own.term IN
    /\ node' = IF grants THEN [node EXCEPT ![m.to] = Follower(m.to, m.term, m.from)] ELSE node
    /\ messages' = (messages \ {m}) \cup
                   IF grants THEN {[type |-> "grant", from |-> m.to, to |-> m.from, term |-> m.term]} ELSE {}
    /\ UNCHANGED <<elected, fired>>

Grant(m) ==
    LET own == node[m.to]
        counts == own.role = "candidate" /\ m.term = own.term
        votes == own.votes \cup {m.from}
        wins == counts /\ 2 * Cardinality(votes) > Nodes IN
    /\ node' = IF wins THEN [node EXCEPT ![m.to].role = "leader", ![m.to].votes = {}]
               ELSE IF counts THEN [node EXCEPT ![m.to].votes = votes] ELSE node
    /\ elected' = IF wins THEN elected \cup {<<m.term, m.to>>} ELSE elected
    /\ messages' = messages \ {m}
    /\ UNCHANGED fired

Next == \/ \E n \in Node : TimeOut(n)
        \/ \E m \in messages : IF m.type = "ask" THEN Ask(m) ELSE Grant(m)

ElectionSafety == \A a, b \in elected : a[1] = b[1] => a = b

\* Spacelike does not count a state in which nothing can happen.
MayGoOn == fired < Timeouts \/ messages # {}
=============================================================================
