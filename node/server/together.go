package server

import (
	"context"
	"crypto/ed25519"
	"encoding/json"
	"time"

	"serasi/node/api/staffapi"
	"serasi/node/cases/datarights"
	"serasi/node/cluster/upgrade"
	"serasi/node/domain"
	"serasi/node/office/circular"
	"serasi/node/office/importexport"
	"serasi/node/office/report/national"
	"serasi/node/platform/feature"
	"serasi/node/referrals/custody"
	"serasi/node/referrals/partner"
	"serasi/node/web/cases/datarightsui"
	"serasi/node/web/office/circularui"
	"serasi/node/web/office/nationalui"
	"serasi/node/web/referrals/custodyui"
)

// The wiring of the rooms that all balai run together.

// openNational builds the sums of the whole country.
func (n *Node) openNational() (err error) {
	f := n.folder
	n.national, err = national.New(national.Config{
		Base:       f.Base(),
		Federation: f.ID.Federation.String(),
		Key:        f.ID.PrivateKey(),
		Members:    n.member,
		GoBetween:  n.member.GoBetween,
		Budget:     n.courier.Budget(),
		Reports:    n.reports,
		KeyHistory: func(ctx context.Context) (json.RawMessage, error) { return custody.KeyHistory(ctx, n.member.Ledger()) },
		Directory:  n.directory.Roll,
		Spread:     importexport.SheetWriter(f.Config.IsDemo()),
		ReadSheets: importexport.ReadSheets,
		Poll:       5 * f.Config.Tuning.GossipInterval,
	})
	if err != nil {
		return inRoom("national", err)
	}
	f.DB.Watch(n.national.Wrote)
	n.doors.add(staffapi.NationalCalls(n.national), nationalui.Pages(n.national))
	return nil
}

// openWishes builds the room that tells a person's wishes to whoever the other rooms have given something.
func (n *Node) openWishes() (err error) {
	n.wishes, err = datarights.New(datarights.Config{
		Base:       n.folder.Base(),
		Cases:      n.cases,
		Courier:    n.courier,
		Sharers:    roomsThatAre[feature.Sharer](n),
		Keepers:    func() feature.Keepers { return n.keepers },
		AskErasure: n.privacy.AskErasure,
		Office:     n.letters,
		PartnerName: func(tx domain.Tx, code domain.BalaiCode) string {
			p, _ := partner.Load(tx, code) // one that was added after the backup has no name
			return p.Name
		},
		Signer: n.folder.ID.RevocationSigner(),
		KeyWasValid: func(code domain.BalaiCode, key ed25519.PublicKey, at time.Time) bool {
			keys := n.member.Keys(code)
			return keys.MaySign(key) || keys.ValidAtTime(key, at)
		},
		Poll: 5 * n.folder.Config.Tuning.GossipInterval,
	})
	n.doors.add(staffapi.WishCalls(n.wishes), datarightsui.Pages(n.wishes))
	return inRoom("wishes", err)
}

// openCustody builds what proves to a court who had a case.
func (n *Node) openCustody() error {
	f := n.folder
	n.custody = custody.New(custody.Config{Base: f.Base(), Ledger: n.member.Ledger(), Key: f.ID, Peers: n.member})
	n.doors.add(staffapi.CustodyCalls(n.custody), custodyui.Pages(n.custody))
	return nil
}

// openCirculars builds what the officers say once for all balai.
func (n *Node) openCirculars() error {
	n.circulars = circular.New(circular.Config{
		Base:    n.folder.Base(),
		Members: n.member,
		Care:    n.cases.CareLists(),
		Tell:    n.accounts.Tell,
		Fresh:   n.member.Ledger().Fresh,
		Every:   n.folder.Config.Tuning.GossipInterval,
	})
	n.doors.add(staffapi.CircularCalls(n.circulars), circularui.Pages(n.circulars))
	return nil
}

// openReleases builds what brings new versions of the program.
func (n *Node) openReleases() error {
	cfg := n.folder.Config
	n.releases = upgrade.New(upgrade.Config{
		Dir:     cfg.Dir,
		Self:    n.folder.ID.Balai(),
		Version: cfg.Version,
		Made:    cfg.Made,
		Members: n.member,
		Node:    n.folder,
		Spare:   n.folder.Spare,
		Every:   cfg.Tuning.GossipInterval,
		Log:     n.folder.Log,

		Sittings: n.member.Sittings,
	})
	n.doors.add(staffapi.ReleaseCalls(n.releases))
	return nil
}
