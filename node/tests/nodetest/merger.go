package nodetest

import (
	"net/http"

	"serasi/node/cluster/membership"
	"serasi/node/domain"
	"serasi/node/referrals/merger"
)

// Merge has the officer name a successor, and waits until both balai know it.
func (c *Cluster) Merge(merged, successor *Balai) {
	c.T.Helper()
	terms := membership.MotionTerms{Successor: domain.BalaiCode(successor.Code)}
	c.DecideMatter(successor, membership.Matter{Act: "succeed", Code: domain.BalaiCode(merged.Code), Terms: &terms})
	c.WaitFor("both balai to know of the merger", func() bool { return merged.Merger().Stage != "" && successor.Merger().Stage != "" })
}

// Merger returns the first merger in which b takes part, or the zero Merger.
func (b *Balai) Merger() (m merger.Merger) {
	var list domain.Page[merger.Merger]
	if err := b.Do("head", http.MethodGet, "/mergers", nil, &list); err != nil || len(list.Items) == 0 {
		return m
	}
	return list.Items[0]
}

// ApproveMerger approves that merger as the head.
func (b *Balai) ApproveMerger() {
	b.c.T.Helper()
	b.Must("head", http.MethodPost, "/mergers/approvals", map[string]any{"from": b.Merger().From}, nil)
}

// GrantAllToHead lets the head see every confidential case, so that Check finds them too.
func (b *Balai) GrantAllToHead() {
	b.c.T.Helper()
	me, err := b.As("head").Me(background)
	b.require("read an account", err)
	for _, group := range domain.ConfidentialityGroups {
		grant := map[string]any{"user": me.User, "group": group, "until": b.LedgerTime().Ledger.AddDate(0, 1, 0), "why": "penggabungan balai"}
		b.Must("head", http.MethodPost, "/grants", grant, nil)
	}
}
