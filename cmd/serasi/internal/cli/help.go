package cli

import (
	"strings"
	"sync"

	"github.com/spf13/cobra"
)

// usageTemplates are cobra's form of the help, in both languages. They are made once,
// because cobra keeps the functions of all templates in one map.
var usageTemplates = sync.OnceValues(func() (id, en string) {
	// A switch is listed as people type it; pflag would print --yes[=true|false].
	const values = "[=true|false]"
	cobra.AddTemplateFunc("bareSwitches", strings.NewReplacer(values, strings.Repeat(" ", len(values))).Replace)
	cobra.AddTemplateFunc("inIndonesian", strings.NewReplacer(
		"Help about any command", "Bantuan untuk sebuah perintah",
		"Generate the autocompletion script for the specified shell", "Buat skrip pelengkap otomatis untuk sebuah shell",
		"  help for ", "  bantuan untuk ",
		" (default ", " (bawaan ",
		" [flags]", " [opsi]",
	).Replace)
	en = strings.ReplaceAll(new(cobra.Command).UsageTemplate(), "FlagUsages |", "FlagUsages | bareSwitches |")
	id = strings.NewReplacer(
		"Usage:", "Pemakaian:",
		"Aliases:", "Nama lain:",
		"Examples:", "Contoh:",
		"Available Commands:", "Perintah:",
		"Global Flags:", "Opsi umum:",
		"Flags:", "Opsi:",
		"[command]", "[perintah]",
		`Use "`, `Ketik "`,
		"for more information about a command", "untuk keterangan tentang sebuah perintah",
		"{{.UseLine}}", "{{.UseLine | inIndonesian}}",
		"{{.Short}}", "{{.Short | inIndonesian}}",
		"bareSwitches |", "bareSwitches | inIndonesian |",
	).Replace(en)
	return id, en
})

func (a *App) usageTemplate() string { return a.T(usageTemplates()) }
