package handoff_test

import (
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/tests/nodetest/wait"
)

func (b *balai) makeSecret(id domain.CaseID) {
	b.t.Helper()
	groups := []domain.ConfidentialityGroup{domain.SecretTPPO}
	_, err := b.cases.Edit(b.t.Context(), head, id, b.theCase(id).Version, domain.Patch{Confidentiality: &groups})
	b.wantError(err, nil)
}

// isHidden also checks that the reason is not here.
func (b *balai) isHidden(id domain.CaseID) (hidden bool) {
	b.write(func(tx domain.Tx) error {
		c, err := domain.CaseOf(tx, id)
		if hidden = c.Hidden; hidden && (len(c.Confidentiality) > 0 || c.OpensTo(domain.ConfidentialityGroups[1:])) {
			b.t.Errorf("%s knows the group, or needs less than every grant: %v", b.code, c.Confidentiality)
		}
		return err
	})
	return hidden
}

// chain hands a case from MGL over SRK to GWA.
func chain(t *testing.T) (all [3]*balai, ids [3]domain.CaseID) {
	w := newWorld(t, 39, "MGL", "SRK", "GWA")
	all = [3]*balai{w.balai["MGL"], w.balai["SRK"], w.balai["GWA"]}
	ids[0] = all[0].open("SRK", "GWA", "MGL")
	_, ids[1] = all[0].moves(ids[0], all[1])
	_, ids[2] = all[1].moves(ids[1], all[2])
	return all, ids
}

func TestAllBalaiBeforeHideSomebodyWhoGoesIntoHiding(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		all, ids := chain(t)
		all[2].follows()
		if all[0].isHidden(ids[0]) || all[1].isHidden(ids[1]) {
			t.Fatal("an ordinary case was hidden")
		}
		all[2].makeSecret(ids[2])
		all[2].follows()
		all[1].follows()
		if !all[0].isHidden(ids[0]) || !all[1].isHidden(ids[1]) || all[2].isHidden(ids[2]) {
			t.Fatal("the two balai before must hide the case, and only they")
		}
		all[2].moves(ids[2], all[0])
		if c := all[0].theCase(ids[0]); c.Hidden || !c.OpensTo([]domain.ConfidentialityGroup{domain.SecretTPPO}) || !c.NeedsGrant() {
			t.Errorf("the case has come back with the groups %v", c.Groups())
		}
	})
}

func TestASecretThatTheOfferNamedHidesNothing(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 40, "MGL", "SRK", "GWA")
		mgl, srk := w.balai["MGL"], w.balai["SRK"]
		id := mgl.open("SRK")
		mgl.makeSecret(id)
		mgl.moves(id, srk)
		if srk.follows(); mgl.isHidden(id) {
			t.Error("those who hold the grant can no longer follow the case up")
		}
	})
}

func TestHidingOutlivesARestoreOfTheBalaiBefore(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 41, "MGL", "SRK", "GWA")
		mgl, srk := w.balai["MGL"], w.balai["SRK"]
		id := mgl.open("SRK")
		early := mgl.backup() // it does not even know of the handover
		_, there := mgl.moves(id, srk)
		srk.makeSecret(there)
		srk.follows()
		mgl.restore(early)
		srk.wantError(srk.post.Watch(t.Context()), nil) // its first: as after a new incarnation
		wait.For(t, "the restored balai to hide the case again", func() bool {
			srk.follows()
			return mgl.isHidden(id)
		})
	})
}

func TestHidingOutlivesARestoreOfTheSecretEnd(t *testing.T) {
	for _, when := range []string{"before the arrival", "before the secrecy", "before it was queued", "before it was delivered"} {
		t.Run("backup "+when, func(t *testing.T) {
			wait.Bubble(t, func(t *testing.T) {
				w := newWorld(t, 42, "MGL", "SRK", "GWA")
				mgl, srk := w.balai["MGL"], w.balai["SRK"]
				id := mgl.open("SRK")
				saved := map[string]backup{"before the arrival": srk.backup()}
				h, there := mgl.moves(id, srk)
				w.settled()
				saved["before the secrecy"] = srk.backup()
				srk.setOnline(false)
				secretIsLost := when == "before the arrival" || when == "before the secrecy"
				srk.makeSecret(there)
				saved["before it was queued"] = srk.backup()
				srk.wantError(srk.service.FollowStanding(t.Context()), nil)
				saved["before it was delivered"] = srk.backup()
				if secretIsLost { // else the disk is lost before MGL has heard
					srk.setOnline(true)
					wait.For(t, "the case to be hidden", func() bool { srk.follows(); return mgl.isHidden(id) })
				} else if mgl.isHidden(id) {
					t.Fatal("MGL has heard without a line")
				}

				srk.restore(saved[when])
				srk.setOnline(true)
				srk.reconciled()
				wait.For(t, "the file", func() bool { return srk.get(h).Case != "" })
				if when == "before the arrival" && !srk.theCase(srk.get(h).Case).NeedsGrant() {
					t.Error("the file has come again without its secrecy")
				}
				mgl.wantError(mgl.post.Watch(t.Context()), nil)
				mgl.follows()
				srk.wantError(srk.post.Watch(t.Context()), nil)
				wait.For(t, "the case to be hidden after the restore", func() bool { srk.follows(); return mgl.isHidden(id) })
				want := []domain.ConfidentialityGroup{domain.SecretTPPO}
				if secretIsLost {
					want = domain.ConfidentialityGroups
				}
				if got := srk.theCase(srk.get(h).Case).Confidentiality; len(got) != len(want) {
					t.Errorf("the restored balai has the case in %v, want %v", got, want)
				}
			})
		})
	}
}

func TestAnOlderBalaiIsTelephonedAndTheChainGoesOn(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		all, ids := chain(t)
		newer := all[1].post
		all[1].post = all[1].newCourier(store{all[1].disk, &life{}}) // it knows no such message
		all[2].makeSecret(ids[2])
		all[2].follows()
		if !all[0].isHidden(ids[0]) || all[1].isHidden(ids[1]) {
			t.Fatal("the first balai must hear of it although the second cannot")
		}
		all[1].post = newer
		all[2].stop()
		all[2].start()
		if all[2].follows(); !all[1].isHidden(ids[1]) {
			t.Error("it was not told again after its upgrade")
		}
		all[2].write(func(tx domain.Tx) error {
			tasks, err := care.TasksTable.Rows(tx, ids[2])
			if len(tasks) != 1 || !strings.HasPrefix(tasks[0].Data.What, "Telepon SRK") {
				t.Errorf("the tasks of the lead are %+v", tasks)
			}
			return err
		})
	})
}
