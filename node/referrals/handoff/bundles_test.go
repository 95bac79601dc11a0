package handoff_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff"
	"serasi/node/tests/nodetest/wait"
)

func TestManySmallDocumentsNeedFewDownloads(t *testing.T) {
	const documents = 40
	for name, sender := range map[string]struct {
		sendsNoBundles bool
		mostDownloads  int64
	}{"today's release": {false, 8}, "release 1.1": {true, documents}} {
		t.Run(name, func(t *testing.T) {
			wait.Bubble(t, func(t *testing.T) {
				w := newWorld(t, 143, "TMG", "KPG", "PLU")
				tmg, kpg := w.balai["TMG"], w.balai["KPG"]
				atKPG := kpg.metered(unlimited)
				atKPG.sendsNoBundles.Store(sender.sendsNoBundles)
				here := tmg.open("KPG")
				for range documents - 1 {
					tmg.scan(here)
				}
				sent := tmg.contents(here)
				_, there := tmg.movesRecord(here, kpg)
				w.until("all documents", func() bool { return slices.Equal(kpg.contents(there), sent) })
				w.until("the confirmation", func() bool { return tmg.mayErase(here) == nil })
				if n := atKPG.downloads.Load(); n > sender.mostDownloads {
					t.Errorf("%d documents took %d downloads", documents, n)
				}
				w.wantEqual("documents in the audit trail", tmg.documentsAuditedAsSent(), documents)
			})
		})
	}
}

func (b *balai) documentsAuditedAsSent() int {
	audited := map[domain.DocumentID]bool{}
	b.write(func(tx domain.Tx) error {
		return stored.As[domain.AuditEntry](table.Audit).Each(tx, domain.NodeOwner, "", func(_ string, line domain.AuditEntry) error {
			if line.Act == "send file" && line.Document != "" {
				audited[line.Document] = true
			}
			return nil
		})
	})
	return len(audited)
}

func TestABundleLeavesOnlyIfEachOfItsDocumentsMay(t *testing.T) {
	inTheMiddle(t, func(s inFlight) {
		docs := s.tmg.documents(s.here)
		offered := theBundle + string(docs[0].ID) + string(docs[1].ID)
		sizeOf := func(part string) string {
			_, size, _, err := s.tmg.service.OpenPacket(s.t.Context(), "KPG", string(s.h)+part)
			return fmt.Sprint(size/scanSize, err)
		}
		s.wantEqual("scans in a bundle of two", sizeOf(offered), "2 <nil>")
		s.wantError(s.tmg.serve("PLU", s.h, offered), domain.NotFound)
		added, foreign := s.tmg.scan(s.here), s.tmg.scan(s.tmg.open())
		s.wantEqual("with one that was not offered", sizeOf(offered+string(added.ID)), "0 <nil>")
		s.wantEqual("with one of another case", sizeOf(offered+string(foreign.ID)), "0 <nil>")
		for _, c := range must(s.tmg.cases.Consents(s.t.Context(), head, s.here)) {
			c.Withdrawn = s.now()
			s.tmg.putRow(table.Consents, string(s.here), string(c.ID), c)
		}
		s.wantError(s.tmg.serve("KPG", s.h, offered), domain.Unavailable)
	})
}

func TestTheSenderIsToldOfTheLastDocument(t *testing.T) {
	inTheMiddle(t, func(s inFlight) {
		s.tmg.neverRetry()
		idle()
		s.reconnect()
		s.until("all documents", func() bool { return slices.Equal(s.kpg.contents(s.there), s.sent) })
		idle()
		s.wantEqual("what the sender shows", *s.tmg.get(s.h).Documents, referral.DocumentProgress{Total: scans, Arrived: scans})
	})
}

func TestTheSenderSeldomAsksWhileItWillBeTold(t *testing.T) {
	inTheMiddle(t, func(s inFlight) {
		s.tmg.pauseWith(s.tmg.withShippedBackoff())
		s.tmg.resume()
		before := s.atTMG.confirmations.Load()
		<-time.After(12 * time.Second)
		s.wantEqual("questions in twelve seconds", s.atTMG.confirmations.Load()-before, int64(0))
		<-time.After(30 * time.Second)
		s.wantEqual("it still asks", s.atTMG.confirmations.Load() > before, true)
	})
}

func (b *balai) withShippedBackoff() func(*handoff.Config) {
	earlier := b.configure
	return func(cfg *handoff.Config) {
		earlier(cfg)
		cfg.Backoff, cfg.MaxBackoff = 0, 0
	}
}

func TestACommandThatRelease11QueuedIsSentAndClosed(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 143, "TMG", "KPG", "PLU")
		tmg := w.balai["TMG"]
		here := tmg.open("KPG")
		tmg.pause()
		h := tmg.offer(letter("KPG", here))
		tmg.write(func(tx domain.Tx) error { // that release kept no index of its outbox
			entries, err := stored.IDs(tx, table.Outbox, table.OutboxIndexOwner)
			if err != nil {
				return err
			}
			// The command that renews the node's lease may be queued too.
			isOfOffer := func(entry string) bool { return strings.HasPrefix(entry, string(h)) }
			w.wantEqual("the index has the offer", slices.ContainsFunc(entries, isOfOffer), true)
			for _, entry := range entries {
				err = errors.Join(err, tx.Delete(table.Outbox, table.OutboxIndexOwner, entry))
			}
			return err
		})
		tmg.resume()
		w.balai["KPG"].sees(h, "offered")
		w.until("an empty outbox", func() bool { return must(tmg.service.Status()).Pending == 0 })
	})
}
