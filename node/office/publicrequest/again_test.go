package publicrequest_test

import (
	"strings"
	"testing"
)

func TestOnlyTheWithdrawalOfARequestIsSaidAgain(t *testing.T) {
	for _, asks := range []string{"the sender", "the restored balai"} {
		b := newWorld(t).bks
		code := b.ask(father)
		b.passTo("GWA")
		backup := b.gwa.store.Rows()
		b.is(b.Add(ctx, code, "dahulu"), nil)
		b.is(b.Withdraw(ctx, code), nil)
		b.pass(0)
		b.gwa.restore(backup)
		b.wire = ""
		b.is(map[string]*balai{"the sender": b, "the restored balai": b.gwa}[asks].post.Watch(ctx), nil)
		b.pass(0)
		for _, private := range []string{father.Need, father.Name, father.Place, father.Asker, "dahulu"} {
			if strings.Contains(b.wire, private) {
				t.Errorf("%q has travelled because of %s", private, asks)
			}
		}
		there := b.gwa.list(desk)[0]
		b.equal([]any{there.Withdrawn, there.Said}, []any{true, father})
	}
}
