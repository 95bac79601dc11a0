package web

import (
	"context"
	"slices"
	"strconv"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/health"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

const keepersPath = "/titipan"

// Keeping is who keeps a sealed copy of this balai. Its methods ask for permission themselves.
type Keeping interface {
	Keepers(ctx context.Context, by casework.Actor) (health.Keepers, error)
	ChooseKeepers(ctx context.Context, by casework.Actor, choice health.KeeperChoice) (health.Keepers, error)
	GiveUpNewer(ctx context.Context, by casework.Actor) error
}

func (s *Site) keeperRoutes() {
	s.page("GET "+keepersPath, unfilled((*visit).showKeepers), "listKeepers", casework.ReadStatus)
	s.page("POST "+keepersPath, (*visit).chooseKeepers, "chooseKeepers giveUpNewerCopy", access.ChooseKeepers)
}

func (v *visit) showKeepers(f *ui.Form) error {
	k, err := v.cfg.Keeping.Keepers(v.ctx, v.by)
	if err != nil {
		return err
	}
	if !f.Bad() {
		f.Set("limitGB", strconv.Itoa(k.LimitGB))
		f.Set("budgetMB", strconv.Itoa(k.BudgetMB))
		for i, code := range k.Chosen {
			f.Set([]string{"chosen", "second"}[i], string(code))
		}
	}
	p := ui.PageProps{Title: v.t("keepers.title"), Head: keptState(v, k).State, Lead: v.t("keepers.lead"), Form: f}
	return v.show(p, keepersBody(v, f, k))
}

func (v *visit) chooseKeepers() (err error) {
	f := v.plain()
	if f.Value("langkah") == "lepas" {
		err = v.cfg.Keeping.GiveUpNewer(v.ctx, v.by)
	} else {
		_, err = v.cfg.Keeping.ChooseKeepers(v.ctx, v.by, health.KeeperChoice{
			Chosen:  []casework.BalaiCode{casework.BalaiCode(f.Value("chosen")), casework.BalaiCode(f.Value("second"))},
			LimitGB: keeperAmount(f, "limitGB"), BudgetMB: keeperAmount(f, "budgetMB"),
		})
	}
	return v.finish(f, err, v.showKeepers, keepersPath, v.t("keepers.saved"))
}

// keeperAmount is 0 for an empty field, and below that, which the room refuses, for what is no positive number.
func keeperAmount(f *ui.Form, name string) int {
	if n, _ := strconv.Atoi(f.Trim(name)); n > 0 || f.Trim(name) == "" {
		return n
	}
	return -1
}

func (v *visit) keepersState() (ui.Setting, error) {
	k, err := v.cfg.Keeping.Keepers(v.ctx, v.by)
	return keptState(v, k), err
}

func keptState(v *visit, k health.Keepers) ui.Setting {
	whole := countOf(k.Keepers, func(k health.Keeper) bool { return !k.Until.IsZero() })
	switch {
	case slices.ContainsFunc(k.Keepers, hasNewer):
		return ui.Setting{State: v.t("keepers.newer"), Kind: ui.Bad}
	case whole == 0:
		return ui.Setting{State: v.t("keepers.none"), Kind: ui.Bad}
	}
	return ui.Setting{State: v.n("keepers.some", whole)}
}

func hasNewer(k health.Keeper) bool { return k.Trouble == health.KeeperNewer }

func (v *visit) keeperLine(k health.Keeper) ui.LineProps {
	p := ui.LineProps{What: v.t("keepers.coming")}
	if !k.Until.IsZero() {
		p.What, p.Tag, p.TagKind = v.t("keepers.until", "when", words.Time(v.ctx, k.Until)), v.t("keepers.whole"), ui.Good
	}
	if !k.Proven.IsZero() {
		p.What = words.Sentences(p.What, v.t("keepers.proven", "when", words.Date(v.ctx, k.Proven)))
	}
	if k.Documents > 0 {
		p.What = words.Sentences(p.What, v.n("keepers.documents", k.Documents))
	}
	if k.Trouble != "" {
		p.Tag, p.TagKind = v.code("keepers.trouble", k.Trouble), ui.Bad
	}
	return p
}
