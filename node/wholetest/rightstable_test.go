package wholetest_test

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"serasi/node/access"
	"serasi/node/casework"
)

// Each door names rights of the permission table, and no right is without a call.
func TestEveryCallIsInTheTable(t *testing.T) {
	t.Parallel()
	acts, asked := meanings(t), map[string]bool{}
	for _, d := range sharedBench(t).doors() {
		for _, act := range d.rights {
			asked[act] = asked[act] || d.name != ""
			if act != "" && acts[act] == "" {
				t.Errorf("%s %s asks for %q, which is no right", d.method, d.path, act)
			}
		}
	}
	for act := range acts {
		if !asked[act] {
			t.Errorf("no call asks for %q", act)
		}
	}
}

// meanings are the rights with what they mean, as the table that people read says.
func meanings(t *testing.T) map[string]string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join("..", "access", "testdata", "truth.txt"))
	if err != nil {
		t.Fatal(err)
	}
	out, said := map[string]string{}, ""
	for line := range strings.Lines(string(text)) {
		if words, ok := strings.CutPrefix(line, "# "); ok {
			said = strings.TrimSpace(words)
		}
		if f := strings.Split(line, "|"); len(f) > 3 && strings.TrimSpace(f[0]) != "action" {
			out[strings.TrimSpace(f[0])] = said
		}
	}
	return out
}

// nearest names the cases a role may do an act to, from the widest to the narrowest.
var nearest = []struct {
	rel  access.Relation
	word string
}{
	{access.NoRelation, "yes"}, {access.SameBalai, "balai"}, {access.OnDuty, "duty"}, {access.SameUnit, "unit"}, {access.InTeam, "team"},
	{access.Assigned, "lead"}, {access.Own, "own"},
}

// cellOf is what the guide says of a role and an act.
func cellOf(role casework.Role, act string) string {
	by := casework.Actor{User: "u", Roles: []casework.Role{role}}
	for _, near := range nearest {
		may := func(sure bool) bool {
			by.StepUp = sure
			return access.Gate{}.Rule(by, casework.Action(act), near.rel) == nil
		}
		switch {
		case may(false):
			return near.word
		case may(true):
			return near.word + " *"
		}
	}
	return "–"
}

const guideHead = `# Who may do what

One table decides for the pages, for REST and for the command line. What it does not name is refused. The table is ` + "`node/access/table.go`" + `;
this page is drawn from it by ` + "`go test ./node/wholetest -run TestGuideOfRights -update`" + `.

| word | which cases |
|---|---|
| yes | any, or none in particular |
| balai | one that is named, of this balai |
| duty | any, while one is on duty |
| unit | those of one's unit |
| team | those one leads or helps with |
| lead | those one leads |
| own | those one leads, and what one did oneself |
| * | after proving once more who one is |

`

const guideNarrow = `
## What narrows the table

- **The minimum card** is what *find* shows of somebody whose case one may not open: number, stage and state of the case, who has it, sex, age, the kabupaten
  they come from, and the ends of the words of their name (*S…mo W…jo*). Whoever sits at the counter has to tell two people called S. W. apart, and can open neither case.
- **Secrecy groups** (ABH, NAPZA, HIV, TPPO). A category that belongs to a group puts the case into it, by whatever door. Whoever lacks the grant of a
  group does not even find its cases, offers and letters. To ask for such a person is answered as if nobody knew them; whoever has the case gets a notice that
  somebody asked, and can join the two records. Exempt are the lead of the case, whoever opened it and reads cases, as long as nobody leads it, and
  those who watch without seeing a case: *oversee*, *review*, *keep privacy*, and *read audit* of auditor and PPDP. The kepala balai gives grants, and alone
  takes a case out of a group, with a reason.
- **On duty** is whom the kepala balai or a supervisor names. *Entrust* shows that a case waits for a worker, how urgent it is and the person's initials. It
  needs no grant; whoever is given the case reads it.
- **The person.** To lead one case of somebody opens no other. A new episode, opened by somebody who may not read the former one, shows what was typed; who leads
  the former one is told, unless the new one is more secret. [Nothing of a secret episode](../../node/web/handbook/en/kasus-rahasia.md) shows through another.
- **A case that was handed over** ends *read case*. *Follow up* stays: where it went, when, whom to call, the receipt, consents to withdraw. The
  sealed copy opens by *export*, by *break glass*, and to the PPDP for a person who asked for a copy.
- **Parts of a case** of the class *specific* are not for members of the team who do not work with them, and secret ones need the grant of their group.
- **The other professions** never read a case. *Assist* gives [a narrow view](../../node/web/handbook/en/dampingan.md), which ends when the case is closed or handed over.
- **Erasure** takes two people, and waits while a court needs the case.
- **Tokens** do only what their scopes name.

## What each call asks for

A call in several rows asks for one of them, by what is in the request or by how the case stands. The OpenAPI document says the same under ` + "`x-right`" + `.

| right | calls |
|---|---|
`

// The guide says what the program does.
func TestGuideOfRights(t *testing.T) {
	acts, calls := meanings(t), sharedBench(t).callRights()
	roles := access.Roles
	var b strings.Builder
	b.WriteString(guideHead + "| right |")
	for _, role := range roles {
		fmt.Fprintf(&b, " %s |", role)
	}
	b.WriteString("\n|---|" + strings.Repeat("---|", len(roles)) + "\n")
	names := slices.Sorted(maps.Keys(acts))
	for _, act := range names {
		fmt.Fprintf(&b, "| **%s**: %s |", act, strings.TrimSuffix(strings.ToLower(acts[act][:1])+acts[act][1:], "."))
		for _, role := range roles {
			fmt.Fprintf(&b, " %s |", cellOf(role, act))
		}
		b.WriteString("\n")
	}
	b.WriteString(guideNarrow)
	for _, act := range append(names, "") {
		var asking []string
		for name, rights := range calls {
			if slices.Contains(rights, act) {
				asking = append(asking, name)
			}
		}
		slices.Sort(asking)
		word := act
		if act == "" {
			word = "none: for everybody, or about oneself"
		}
		fmt.Fprintf(&b, "| %s | %s |\n", word, strings.Join(asking, ", "))
	}
	b.WriteString(guideOfPartnerRights())
	file := filepath.Join("..", "..", "deploy", "guide", "rights.md")
	if *update {
		if err := os.WriteFile(file, []byte(b.String()), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	if have, err := os.ReadFile(file); err != nil || string(have) != b.String() {
		t.Errorf("%s does not say what the program does: run go test ./node/wholetest -run TestGuideOfRights -update (%v)", file, err)
	}
}
