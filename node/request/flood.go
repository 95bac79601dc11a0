package request

import (
	"cmp"

	"serasi/node/casework"
	"serasi/node/casework/table"
)

const (
	// maxUnanswered bounds what strangers can store, because no request is deleted unanswered.
	maxUnanswered = 3000
	// maxFromOneBalai is how many unanswered requests another balai may have passed here.
	maxFromOneBalai = 300
	// bookingsPerNetwork keeps one sender from taking all appointments.
	bookingsPerNetwork = 3

	allNetworks = "all"
)

var errTooMany = casework.TooMany.Because("we cannot take more requests on this page now; please call the balai or come")

// allowance is how many unanswered requests one network may have. It is generous on a quiet day,
// because a volunteer or a mobile operator stands for many families. In a flood the remaining room
// is kept for networks that have sent nothing.
func allowance(unanswered int) int {
	switch {
	case unanswered < 300:
		return 30
	case unanswered < 900:
		return 3
	case unanswered < maxUnanswered:
		return 1
	}
	return 0
}

// admit counts r against its network, or refuses it.
func (r *record) admit(network string) error {
	all, err1 := loadOf(r.tx, allNetworks)
	own, err2 := loadOf(r.tx, network)
	limit := allowance(all)
	if r.From != "" {
		limit = maxFromOneBalai
	}
	if err := cmp.Or(err1, err2); err != nil || own >= limit {
		return cmp.Or(err, errTooMany)
	}
	r.Network, r.Crowded = network, own >= bookingsPerNetwork
	return addLoad(r.tx, network, 1)
}

func loadOf(tx casework.Tx, network string) (n int, err error) {
	if network != "" {
		_, err = tx.Get(table.RequestLoads, casework.NodeOwner, network, &n)
	}
	return n, err
}

func addLoad(tx casework.Tx, network string, change int) error {
	if network == "" {
		return nil
	}
	for _, row := range []string{network, allNetworks} {
		n, err := loadOf(tx, row)
		if n += change; n > 0 {
			err = cmp.Or(err, tx.Put(table.RequestLoads, casework.NodeOwner, row, n))
		} else {
			err = cmp.Or(err, tx.Delete(table.RequestLoads, casework.NodeOwner, row))
		}
		if err != nil {
			return err
		}
	}
	return nil
}
