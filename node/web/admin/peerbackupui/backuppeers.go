// Package peerbackupui serves the page that shows this balai's backup peers.
package peerbackupui

import (
	"context"
	"slices"
	"strconv"

	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/ui"
)

const path = "/titipan"

// Keeping is who keeps a sealed copy of this balai. Its methods ask for permission themselves.
type Keeping interface {
	BackupPeers(ctx context.Context, by domain.Actor) (health.BackupPeerStatus, error)
	ChooseBackupPeers(ctx context.Context, by domain.Actor, choice health.BackupPeerChoice) (health.BackupPeerStatus, error)
	GiveUpNewer(ctx context.Context, by domain.Actor) error
}

// Deps are what these pages need.
type Deps struct {
	PeerBackups Keeping
}

// Pages returns the page of the backup peers.
func Pages(d Deps) web.Section {
	r := web.NewRouter(func(v *web.PageRequest) *pageRequest { return &pageRequest{PageRequest: v, Deps: d} })
	r.Page("GET "+path, func(v *pageRequest) error { return show(v.PageRequest, v.PeerBackups, v.Form()) }, "listKeepers", domain.ReadStatus)
	r.Page("POST "+path, func(v *pageRequest) error { return choose(v.PageRequest, v.PeerBackups) }, "chooseKeepers giveUpNewerCopy", access.ChooseKeepers)
	r.Setting(path, func(v *pageRequest) (ui.Setting, error) {
		k, err := v.PeerBackups.BackupPeers(v.Ctx, v.By)
		return state(v.PageRequest, k), err
	})
	return r.Section()
}

// pageRequest is a request, with the service that these pages use.
type pageRequest struct {
	*web.PageRequest
	Deps
}

func show(v *web.PageRequest, service Keeping, f *ui.Form) error {
	k, err := service.BackupPeers(v.Ctx, v.By)
	if err != nil {
		return err
	}
	if !f.Bad() {
		f.Set("limitGB", strconv.Itoa(k.LimitGB))
		if k.BudgetMB > 0 {
			f.Set("budgetMB", strconv.Itoa(k.BudgetMB))
		}
		for i, code := range k.Chosen {
			f.Set([]string{"chosen", "second"}[i], string(code))
		}
	}
	p := ui.PageProps{Title: v.T("keepers.title"), Head: state(v, k).State, Lead: v.T("keepers.lead"), Form: f}
	return v.Show(p, body(v, f, k))
}

func choose(v *web.PageRequest, service Keeping) (err error) {
	f := v.Form()
	if f.Value("langkah") == "lepas" {
		err = service.GiveUpNewer(v.Ctx, v.By)
	} else {
		_, err = service.ChooseBackupPeers(v.Ctx, v.By, health.BackupPeerChoice{
			Chosen:  []domain.BalaiCode{domain.BalaiCode(f.Value("chosen")), domain.BalaiCode(f.Value("second"))},
			LimitGB: amount(f, "limitGB"), BudgetMB: amount(f, "budgetMB"),
		})
	}
	return v.Finish(f, err, func(f *ui.Form) error { return show(v, service, f) }, path, v.T("keepers.saved"))
}

// amount is 0 for an empty field, and below that, which the feature refuses, for what is no positive number.
func amount(f *ui.Form, name string) int {
	if n, _ := strconv.Atoi(f.Trim(name)); n > 0 || f.Trim(name) == "" {
		return n
	}
	return -1
}

func state(v *web.PageRequest, k health.BackupPeerStatus) ui.Setting {
	var withRows, whole int
	for _, peer := range k.BackupPeers {
		if peer.Until.IsZero() {
			continue
		}
		withRows++
		if peer.Documents == 0 {
			whole++
		}
	}
	switch {
	case slices.ContainsFunc(k.BackupPeers, hasNewer):
		return ui.Setting{State: v.T("keepers.newer"), Kind: ui.Bad}
	case withRows == 0:
		return ui.Setting{State: v.T("keepers.none"), Kind: ui.Bad}
	case whole == 0:
		return ui.Setting{State: v.T("keepers.incomplete.all"), Kind: ui.Wait}
	}
	return ui.Setting{State: i18n.N(v.Ctx, "keepers.some", whole)}
}

func hasNewer(k health.BackupPeer) bool { return k.Trouble == health.KeeperNewer }

func line(v *web.PageRequest, k health.BackupPeer) ui.LineProps {
	p := ui.LineProps{What: v.T("keepers.coming")}
	if !k.Until.IsZero() {
		p.What, p.Tag, p.TagKind = v.T("keepers.until", "when", i18n.Time(v.Ctx, k.Until)), v.T("keepers.whole"), ui.Good
	}
	if !k.Proven.IsZero() && k.Documents == 0 {
		p.What = i18n.Sentences(p.What, v.T("keepers.proven", "when", i18n.Date(v.Ctx, k.Proven)))
	}
	if k.Documents > 0 {
		p.What = i18n.Sentences(p.What, i18n.N(v.Ctx, "keepers.documents", k.Documents))
		p.Tag, p.TagKind = v.T("keepers.incomplete"), ui.Wait
	}
	if k.Trouble != "" {
		p.Tag, p.TagKind = i18n.Code(v.Ctx, "keepers.trouble", k.Trouble), ui.Bad
	}
	return p
}

func candidates(v *web.PageRequest, k health.BackupPeerStatus) []ui.Option {
	options := []ui.Option{{Label: v.T("keepers.any")}}
	for _, code := range k.Candidates {
		options = append(options, ui.Option{Value: string(code), Label: v.BalaiName(code)})
	}
	return options
}
