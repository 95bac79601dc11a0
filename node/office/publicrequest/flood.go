package publicrequest

import (
	"cmp"
	"net/netip"
	"slices"
	"strconv"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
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

var errTooMany = domain.TooMany.Because("we cannot take more requests on this page now; please call the balai or come")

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

// A sender is where a request came from, as keyed hashes.
type sender struct {
	Network  string `json:"network"`
	Provider string `json:"provider,omitempty"` // a /32 of IPv6, whose owner has 65,536 networks
}

// networksPerProvider is how many allowances the networks of one provider share.
const networksPerProvider = 10

func senderAt(secret, address string) sender {
	from := sender{Network: hexDigest(secret, address)}
	if addr, _ := netip.ParseAddr(address); addr.Is6() {
		from.Provider = hexDigest(secret, netip.PrefixFrom(addr, 32).Masked().String())
	}
	return from
}

// admit counts r against its sender, or refuses it.
func (r *record) admit(from sender) error {
	all, err1 := loadOf(r.tx, allNetworks)
	own, err2 := loadOf(r.tx, from.Network)
	provider, err3 := loadOf(r.tx, from.Provider)
	switch err := cmp.Or(err1, err2, err3); {
	case err != nil:
		return err
	case r.From != "" && own >= maxFromOneBalai: // for good: a retry would hold back the withdrawals behind it
		return domain.Conflict.Because("this balai does not take this message")
	case r.From == "" && (own >= allowance(all) || provider >= networksPerProvider*allowance(all)):
		return errTooMany
	}
	if r.Sender, r.Network = from, from.Network; r.From == "" {
		// Staff see Network. It must not lead from a complaint to a request of the same family.
		r.Network = hexDigest(from.Network, strconv.FormatBool(r.Complaint))
	}
	alike, err := loadOf(r.tx, r.Network)
	if err != nil {
		return err
	}
	r.Crowded = r.Crowded || alike >= bookingsPerNetwork
	return r.addLoad(1)
}

func loadOf(tx domain.Tx, network string) (n int, err error) {
	if network != "" {
		_, err = requestLoadsTable.Get(tx, domain.NodeOwner, network, &n)
	}
	return n, err
}

func (r *record) addLoad(change int) error {
	tx := r.tx
	for _, row := range slices.Compact([]string{r.Network, r.Sender.Network, r.Sender.Provider, allNetworks}) {
		if row == "" || r.Network == "" {
			continue
		}
		n, err := loadOf(tx, row)
		if err != nil {
			return err
		}
		if n += change; n > 0 {
			if err := requestLoadsTable.Put(tx, domain.NodeOwner, row, n); err != nil {
				return err
			}
		} else {
			if err := tx.Delete(table.RequestLoads, domain.NodeOwner, row); err != nil {
				return err
			}
		}
	}
	return nil
}

var requestLoadsTable = stored.Table[int]{Name: table.RequestLoads}
