package handbook_test

import (
	"cmp"
	"context"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/web/handbook"
	"serasi/node/web/i18n"
	"serasi/testdata/sourcefiles"
)

var update = flag.Bool("update", false, "write the words of the catalogue into the sources, and the index")

var (
	named    = regexp.MustCompile(`\{\{([^{}]+)\}\}|\*\*[^*\n]+\*\*<!--(.+?)-->`)
	link     = regexp.MustCompile(`(!?)\[([^\]]*)\]\(([^)]*)\)`)
	numbered = regexp.MustCompile(`^\d+\. `)
)

// What fits on a screen, and on a poor line.
const (
	mostSteps        = 7
	mostPictureBytes = 40 << 10 // of one task
	allPictureBytes  = 2 << 20
)

func in(t *testing.T, lang string) context.Context {
	t.Helper()
	books, err := i18n.Open(time.UTC)
	if err != nil {
		t.Fatal(err)
	}
	return i18n.With(t.Context(), books[domain.Language(lang)])
}

func read(t *testing.T, file string) string {
	t.Helper()
	raw, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return string(raw)
}

func tasks() (all []string) {
	for _, r := range handbook.Readers {
		all = append(all, r.Tasks()...)
	}
	return slices.Compact(slices.Sorted(slices.Values(all)))
}

// faults are what is wrong with the text of one task.
func faults(ctx context.Context, task, text string) (all []string) {
	for _, m := range named.FindAllStringSubmatch(text, -1) {
		if id := cmp.Or(m[1], m[2]); !i18n.Has(ctx, id) || strings.Contains(i18n.T(ctx, id), "<no value>") {
			all = append(all, "the catalogue has no fixed text "+id)
		}
	}
	if strings.Contains(named.ReplaceAllString(text, ""), "**") {
		all = append(all, "bold is for the words of the pages: write {{id}}")
	}
	for _, m := range link.FindAllStringSubmatch(text, -1) {
		isPicture, to := m[1] != "", strings.TrimSuffix(m[3], ".md")
		switch _, missing := os.Stat(filepath.Join("id", m[3])); {
		case missing != nil, !isPicture && !slices.Contains(tasks(), to):
			all = append(all, "a dead link to "+m[3])
		case isPicture && len(m[2]) < 20:
			all = append(all, "too few words for those who do not see "+m[3])
		case handbook.Partner.Has(task) && !handbook.Partner.Has(to) && !strings.HasPrefix(to, "../pictures/mitra-"):
			all = append(all, "partners cannot open "+m[3])
		}
	}
	if steps := strings.Count(strings.Join(outline(text), "\n"), "step"); steps < 2 || steps > mostSteps {
		all = append(all, fmt.Sprintf("%d steps", steps))
	}
	return all
}

// outline is what both languages share: the kind of each line, with the words of the pages and the links in it.
func outline(text string) (lines []string) {
	for line := range strings.Lines(text) {
		kind := "text"
		switch {
		case strings.TrimSpace(line) == "":
			continue
		case numbered.MatchString(line):
			kind = "step"
		case strings.ContainsAny(line[:1], "#|!"):
			kind = line[:1]
		}
		var holds []string
		for _, m := range named.FindAllStringSubmatch(line, -1) {
			holds = append(holds, strings.ToUpper(cmp.Or(m[1], m[2])))
		}
		for _, m := range link.FindAllStringSubmatch(line, -1) {
			holds = append(holds, strings.ToUpper(m[3]))
		}
		lines = append(lines, fmt.Sprint(kind, slices.Sorted(slices.Values(holds))))
	}
	return lines
}

func TestEveryTaskIsWhole(t *testing.T) {
	for _, lang := range []string{"id", "en"} {
		ctx := in(t, lang)
		if files, _ := filepath.Glob(lang + "/*"); len(files) != len(tasks()) {
			t.Errorf("%s has %d files, the readers have %d tasks", lang, len(files), len(tasks()))
		}
		for _, task := range tasks() {
			for _, fault := range faults(ctx, task, read(t, lang+"/"+task+".md")) {
				t.Errorf("%s/%s.md: %s", lang, task, fault)
			}
			html, err := handbook.HTML(ctx, task, handbook.Place{Link: func(to string) string { return "/" + to }})
			if left := regexp.MustCompile(`\*\*|\{\{|<!--|\.md|\| `).FindString(html); err != nil || left != "" {
				t.Errorf("%s/%s.md: %q is left in the page, %v", lang, task, left, err)
			}
		}
	}
}

func TestBothLanguagesHaveTheSameSteps(t *testing.T) {
	for _, task := range tasks() {
		id, en := append(outline(read(t, "id/"+task+".md")), "the end"), append(outline(read(t, "en/"+task+".md")), "the end")
		for i := range id {
			if id[i] != en[i] {
				t.Errorf("%s: where Indonesian has %s, English has %s", task, id[i], en[i])
				break
			}
		}
	}
}

// A rule that never fails may not be looking.
func TestFaultsOfATaskAreNoticed(t *testing.T) {
	const good = "# T\n\n1. Tekan {{ui.help}}.\n2. Lihat [ini](mitra-kabar.md).\n"
	if found := faults(in(t, "id"), "mitra-masuk", good); len(found) > 0 {
		t.Fatalf("a good task: %q", found)
	}
	for name, change := range map[string][2]string{
		"an unknown id":            {"ui.help", "ui.nothing"},
		"a text with a hole":       {"ui.help", "ui.event"},
		"a typed button":           {"{{ui.help}}", "**Bantuan**"},
		"a dead link":              {"mitra-kabar", "nothing"},
		"a link out of their part": {"mitra-kabar", "merujuk"},
		"a missing picture":        {"[ini](mitra-kabar.md)", "![Gambar yang tidak pernah dibuat](../pictures/mitra-x.png)"},
		"one step":                 {"2. ", ""},
	} {
		bad := strings.Replace(good, change[0], change[1], 1)
		if len(faults(in(t, "id"), "mitra-masuk", bad)) == 0 || slices.Equal(outline(bad), outline(good)) {
			t.Errorf("%s: not noticed", name)
		}
	}
}

func TestPicturesAreUsedAndSmall(t *testing.T) {
	used, all := map[string]bool{}, 0
	for _, task := range tasks() {
		weight := 0
		for _, m := range link.FindAllStringSubmatch(read(t, "id/"+task+".md"), -1) {
			if file := strings.TrimPrefix(m[3], "../"); m[1] != "" {
				used[file], weight = true, weight+len(read(t, file))
			}
		}
		if weight > mostPictureBytes {
			t.Errorf("the pictures of %s weigh %d bytes", task, weight)
		}
	}
	files := sourcefiles.Matching(t, "pictures/*")
	for _, file := range files {
		if all += len(read(t, file)); !used[filepath.ToSlash(file)] {
			t.Errorf("no task shows %s", file)
		}
	}
	if len(files) == 0 || all > allPictureBytes {
		t.Errorf("%d pictures weigh %d bytes", len(files), all)
	}
}

func TestAPageLeadsEachReaderToTheirOwnTask(t *testing.T) {
	for _, tt := range []struct {
		role        domain.Role
		route, want string
	}{
		{domain.Head, "/{$}", "memimpin"},
		{domain.Worker, "/{$}", "mulai"},
		{"perawat", "/{$}", "dampingan"},
		{"", "/{$}", "mulai"},
		{domain.FrontDesk, "/loket", "loket"},
		{domain.Worker, "/loket", "tanpa-ktp"},
		{domain.Worker, "/tidak/ada", ""},
		{domain.Worker, "", ""},
	} {
		if got := handbook.ReaderWith([]domain.Role{tt.role}).TaskAt(tt.route); got != tt.want {
			t.Errorf("%s at %s: %q, want %q", tt.role, tt.route, got, tt.want)
		}
	}
	for _, route := range handbook.ExplainedRoutes() {
		for _, r := range handbook.Readers {
			if task := r.TaskAt(route); !slices.Contains(tasks(), task) {
				t.Errorf("%s leads to %q, which is no task", route, task)
			}
		}
	}
}

// TestSourcesAreCurrent is for those who read the handbook in the repository.
func TestSourcesAreCurrent(t *testing.T) {
	want := map[string]string{"README.md": index(in(t, "id"), in(t, "en"))}
	for _, lang := range []string{"id", "en"} {
		ctx := in(t, lang)
		for _, task := range tasks() {
			file := lang + "/" + task + ".md"
			want[file] = named.ReplaceAllStringFunc(read(t, file), func(mark string) string {
				m := named.FindStringSubmatch(mark)
				if id := cmp.Or(m[1], m[2]); i18n.Has(ctx, id) {
					return "**" + i18n.T(ctx, id) + "**<!--" + id + "-->"
				}
				return mark // TestEveryTaskIsWhole names it
			})
		}
	}
	for file, text := range want {
		if *update {
			if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
				t.Fatal(err)
			}
		} else if read(t, file) != text {
			t.Errorf("%s is stale: go generate ./node/web/handbook", file)
		}
	}
}

func index(id, en context.Context) string {
	var b strings.Builder
	b.WriteString("<!-- Written by go generate from readers.go and the titles of the tasks. -->\n# Buku panduan · Handbook\n\n" +
		"Setiap balai menyajikannya di `/bantuan`. Tugas bernomor dipelajari lebih dulu, berurutan.\n\n" +
		"Each balai serves it at `/bantuan`. Learn the numbered tasks first, in their order. [doc.go](doc.go) says how to write one.\n\n" +
		"Teks ini ditulis oleh model bahasa, dan belum ditinjau penutur asli. PM berarti penerima manfaat.\n\n" +
		"A language model wrote the Indonesian, and no native speaker has reviewed it.\n")
	for _, r := range handbook.Readers {
		fmt.Fprintf(&b, "\n## %s\n\n| | Bahasa Indonesia | %s |\n|---|---|---|\n", i18n.T(id, "handbook.reader."+r.Name), i18n.T(en, "handbook.reader."+r.Name))
		for i, task := range r.Tasks() {
			number := ""
			if i < len(r.First) {
				number = fmt.Sprint(i + 1)
			}
			fmt.Fprintf(&b, "| %s | [%s](id/%s.md) | [%s](en/%s.md) |\n", number, handbook.Title(id, task), task, handbook.Title(en, task), task)
		}
	}
	return b.String()
}
