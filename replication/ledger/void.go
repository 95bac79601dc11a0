package ledger

import "encoding/binary"

// VoidBody names the event from which a member's retired keys count no more.
//
// It concerns what was signed outside the ledger. The member's events stay, because other balai have
// acted on them. The rule does not look the event up, so that a node that has learnt only the acts on
// members, and the reader of an excerpt, can follow it. Officers sign both its number and its time.
type VoidBody struct {
	From      uint64
	Since     Time // of that event
	Approvals []Approval
}

func (b *VoidBody) encode(e *encoder) {
	e.u64(b.From)
	e.time(b.Since)
	approvals(b.Approvals).encode(e)
}

func (b *VoidBody) decode(d *decoder) {
	b.From = d.u64()
	b.Since = d.time()
	(*approvals)(&b.Approvals).decode(d)
}

// Covers reports whether a key is retired, and was still in use after the named event.
func (b *VoidBody) Covers(p KeyPeriod) bool { return p.Until != 0 && p.Ended > b.Since }

// voidRows is the prefix of a member's voids. The zero keeps a code apart from a longer one.
func voidRows(code NodeID) []byte { return row(rowVoid, []byte(code), []byte{0}) }

// void also works after the member was admitted again: false texts are often found late.
func (x *execution) void() (Outcome, Reason) {
	b := x.cmd.Body.(*VoidBody)
	m, known := x.subject()
	switch {
	case !known || len(m.Sign) == 0:
		return Outcome{}, NoSuch
	case b.From == 0:
		return Outcome{}, BadTerms
	case m.Sign[0].Until == 0: // it has no retired key
		return Outcome{}, NotNow
	case !x.decided(int(x.realm.K), b.Approvals):
		return Outcome{}, TooFewOfficers
	}
	x.dropMotion(x.motion())
	var terms encoder
	(&VoidBody{From: b.From, Since: b.Since}).encode(&terms)
	x.kv.Put(append(voidRows(m.Code), be(x.n)...), terms.b)
	m.Docket = x.hash
	return x.changed(m)
}

// markVoided applies each decision to the keys that were retired before it. A later decision
// about a key replaces an earlier one, so that officers can correct a mistake.
func (v View) markVoided(code NodeID, periods []KeyPeriod) {
	prefix := voidRows(code)
	v.r.Scan(prefix, nil, func(key, value []byte) bool {
		decided := binary.BigEndian.Uint64(key[len(prefix):])
		var terms VoidBody
		terms.decode(&decoder{b: value})
		for i, p := range periods {
			if terms.Covers(p) && p.Until < decided {
				periods[i].VoidFrom, periods[i].VoidSince = terms.From, terms.Since
			}
		}
		return true
	})
}
