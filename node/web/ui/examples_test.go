package ui_test

import (
	"image"
	"net/url"
	"slices"
	"time"

	"github.com/a-h/templ"

	"serasi/node/web/ui"
)

var noon = time.Date(2026, 12, 23, 12, 0, 0, 0, time.UTC)

type example struct {
	title string
	drawn templ.Component
}

func show(title string, parts ...templ.Component) example {
	return example{title, templ.Join(parts...)}
}

func text(s string) templ.Component { return templ.Raw(templ.EscapeString(s)) }

func examples(f *ui.Form) []example {
	return slices.Concat(pageExamples(f), listExamples(), caseExamples(f), formExamples(f), pictureExamples(), paperExamples(),
		doseExamples(), watchExamples(), rosterExamples(f), selectionExamples(f))
}

func rosterExamples(f *ui.Form) []example {
	return []example{
		show("The list of a house",
			ui.RosterProgress("Selesai:", 12, 39),
			with(ui.Roster("Kamar 4"), with(ui.RosterRow("Paimin", ui.ResidentProps{ID: "pm-1", Bed: "4B", Note: "71 tahun", Href: "#"}),
				ui.RosterChoice(f, "hadir-1", "Kehadiran Paimin", []ui.Option{{Value: "hadir", Label: "Hadir"}}),
				ui.RosterOutcome(ui.Good, "Tercatat diberikan.", []string{"Amlodipin 5 mg, 1 tablet"}), ui.WayBack("#", "Urungkan entri"),
				ui.RosterNote(f, "catatan-1", "Catatan tentang Paimin"))),
			ui.LiveWarning("#"),
			with(ui.Live("dosis", ""), ui.StateBox(ui.Bad, "Terlambat: jadwal kemarin 19.00"), ui.StateBox(ui.Plain, "Belum boleh diberikan")),
			with(ui.PrintedAbout("Paimin"), ui.PaperGrid(ui.GridHead{About: "Wisma Cempaka"}, []string{"Penghuni", "Kehadiran", "Obat"},
				[][]ui.GridCell{{{Text: "4B\nPaimin"}, {Text: "☐"}, {About: "Paimin", Text: "☐ 07.00 Amlodipin 5 mg"}}})),
		),
		show("The state of a transfer",
			ui.KeyFacts([]ui.KeyFact{
				{Question: "Di mana PM?", Answer: "Dalam perjalanan", Note: "Berangkat pukul 07.05."},
				{Question: "Berkas kasus", Answer: "Mungkin belum lengkap", Doubt: true},
			}),
			ui.LiveStatus("#", "Muat ulang status"),
		),
	}
}

func selectionExamples(f *ui.Form) []example {
	return []example{
		show("Selecting rows",
			with(ui.QueryForm("#"), ui.Field(f, "desa", "Desa", ui.FieldProps{})),
			with(ui.ListHead("Kasus"),
				ui.ListMenu("Daftar tersimpan", ui.NavItem{Label: "Terbuka", Count: 1}, []ui.NavItem{{Href: "#", Label: "Lansia"}}),
				ui.AddButton("#", "Daftarkan orang baru", "Baru")),
			with(ui.SortedList("1 kasus", []ui.Column{{Label: "Nama", Href: "#", Order: "ascending"}, {Label: "Desa"}}),
				with(ui.Tr(), with(ui.Th("Nama"), ui.RowCheck("kasus", "1", "Pilih Darmi"), text("Darmi")), ui.ListCell(ui.DetailCell, "Karangmangu"))),
			with(ui.SelectionBar("#"), ui.OnceSelected([]ui.Act{ui.Press("aksi", "refer", "Rujuk")}), ui.SubmitTo("#", "Unduh Excel")),
		),
		show("Rows of a file",
			ui.FactLine([]ui.Fact{{Label: "Sedang dilayani", Value: "600"}, {Label: "Sudah keluar", Value: "30"}}),
			with(ui.DenseTable("Ditunda", "Nama", "Yang meragukan"),
				with(ui.Tr(), ui.HeadCell("Nama", "Darmi"), ui.Cell("Yang meragukan", "bukan L atau P"))),
			with(ui.Grid("Siap", "Nama", "Desa"), with(ui.Tr(), ui.HeadCell("Nama", "Jumadi"), ui.Cell("Desa", "Karangmangu"))),
		),
		show("A count",
			ui.CountTable("Orang", []string{"Desa", "Semua"}, []ui.CountLine{
				{Label: "Karangmangu", Share: 1, Figures: []ui.NavItem{{Href: "#", Label: "40"}}},
				{Label: "Semua", Figures: []ui.NavItem{{Label: "40"}}},
			}),
		),
	}
}

func pageExamples(f *ui.Form) []example {
	return []example{
		show("Head and columns",
			with(ui.Head("Hari ini", "Rabu, 23 Desember 2026"), ui.Search(f, "cari", "Nama atau nomor", true)),
			with(ui.Columns(),
				with(ui.Panel("Keadaan"), ui.Text("Sehat.\nMau sekolah lagi."), ui.Hint("Ditulis Ratna")),
				with(ui.Side("Lain-lain"), ui.LinkSection("Lihat juga", []ui.NavItem{{Href: "#", Label: "Istilah"}}),
					with(ui.RouteSection("Sesudah ini"), ui.Stop(ui.Later, "Tanda tangan", "")))),
		),
		show("Next step",
			with(ui.NextStep("Berikutnya", "Bacakan rencana layanan", ui.GoTo("#", "Buka rencana").Filled()),
				with(ui.Ticks(), ui.Tick("Tujuan ditulis", "", true), ui.Tick("Nenek setuju", "#", false))),
			with(ui.Instructions(), templ.Raw("<li>Uji sambungan.</li><li>Telepon petugas piket.</li>")),
		),
		show("People around a person",
			with(ui.Group("Keluarga", ui.GroupProps{}), with(ui.Circle(),
				ui.Someone("Rahma", ui.SomeoneProps{Is: "anak", Hears: "Belum mendapat informasi", Kind: ui.Wait, Phone: "0800 1", Dial: "tel:08001"}),
				ui.Someone("Darto", ui.SomeoneProps{Hears: "Jangan dihubungi", Kind: ui.Bad, Links: []ui.NavItem{{Href: "#", Label: "Ubah"}}}))),
			ui.Given([]ui.Fact{{Label: "Hartono boleh tahu tempat dan tahap", Value: "8 Des, lisan"}}),
		),
		show("Pinboard",
			with(ui.Group("Pengumuman", ui.GroupProps{}), with(ui.Pinboard(),
				with(ui.Pinned("Perempuan, 60–74 tahun", ui.PinnedProps{Tag: "Ditemukan", Note: "Jawa Tengah, Januari 2027", Ours: true}), ui.Link("#", "Ubah")),
				ui.Pinned("Perempuan, 75 tahun ke atas", ui.PinnedProps{Tag: "Dicari", TagKind: ui.Wait, Note: "Jawa Barat, Desember 2026"}))),
		),
		show("Consent",
			with(ui.Consent("Bolehkah kami memberi tahu Rahma tentang Anda?",
				ui.ConsentProps{Ask: "Tanyakan kepada Slamet", Hint: "Bisa ditarik kapan saja."}),
				ui.Picks(f, "jawab", "Jawabannya", []ui.Option{{Value: "ya", Label: "Boleh"}, {Value: "tidak", Label: "Tidak boleh"}}, ui.FieldProps{})),
		),
		show("Emergency",
			ui.EmergencyCall("Ada yang terancam?", "Telepon 112"),
		),
		show("Buttons and links",
			with(ui.Buttons(), ui.Submit("Kirim rujukan"), ui.SubmitAs("cara", "draf", "Simpan draf"),
				ui.Danger("buang", "1", "Buang draf"), ui.Button(ui.PostTo("#", "Tandai selesai")), ui.PrintButton("Cetak")),
			with(ui.Buttons(), ui.LinkButton("#", "Daftarkan orang"), ui.Link("#", "Batal"), with(ui.Name("#"), text("Rizal"))),
			with(ui.ScreenOnly(), ui.Back("#", "Kembali ke kasus")),
			ui.CopyButton("laporan", "Salin lagi", "Disalin."), ui.LinkCodeScript(),
			ui.CopyText("laporan", "Gowa putus sejak 08.42.", "Salin", "Disalin."),
		),
		show("States in words",
			with(ui.Buttons(), ui.Tag(ui.Urgent, "Darurat"), ui.Tag(ui.Bad, "Lewat 2 hari"), ui.Tag(ui.Wait, "Hari ini"),
				ui.Tag(ui.Good, "Sehat"), ui.Tag(ui.Plain, "Draf"), ui.OnDay(noon), ui.Spoken("untuk pembaca layar")),
			with(ui.Notice(ui.Wait, "Menunggu jawaban"), ui.When(noon), ui.Soft("paling lambat")),
			ui.Warning("Kejang bila demam."), ui.Refusal("peran Anda tidak boleh melakukan ini"),
			ui.FieldError("Pilih satu balai."), ui.Saved("Tersimpan 10.19"), ui.Empty("Belum ada catatan."),
		),
		show("Somebody at high risk",
			with(ui.Alarm("Risiko tinggi: punya rencana bunuh diri. Jangan ditinggal sendiri.", ui.AlarmProps{
				ToldLabel: "Yang diberi tahu", Act: ui.PostTo("#", "Saya sudah tahu"),
				Told: []ui.AlarmReader{{Who: "Maria, supervisor", State: "sudah tahu, 09.44", Knows: true}, {Who: "Joko, piket", State: "belum membaca"}},
			}), ui.Hint("Sejak hari ini 09.40, dari asesmen cepat.")),
		),
		show("Training, and visits without network",
			ui.PracticeBanner(), ui.OfflineVisits(ui.OfflineProps{}), ui.FieldApp("{}", "Halaman ini memerlukan JavaScript."),
		),
		show("Fold and facts",
			with(ui.Fold("Identitas PM", ui.FoldProps{Note: "2 keterangan", Open: true}),
				ui.FactList([]ui.Fact{{Label: "Lahir", Value: "2015"}, {Label: "Rumah", Value: "Wonosobo", Change: "#"}})),
		),
	}
}

func listExamples() []example {
	return []example{
		show("Counts and lines",
			with(ui.Counts("Yang menunggu"), ui.Count(ui.Urgent, 2, "darurat", "#"), ui.Count(ui.Wait, 4, "hari ini", "#")),
			with(ui.Group("Darurat", ui.GroupProps{Kind: ui.Urgent, Note: "2"}),
				with(ui.Lines(), ui.Line("Sumarni", ui.LineProps{
					Note: "67 tahun", What: "Asesmen belum ada", When: "Sisa 4 jam", Act: ui.GoTo("#", "Mulai asesmen"),
				})),
				ui.More("#", "1 lagi")),
		),
		show("Agenda and news",
			ui.CountedPager("/kasus", "/kasus?dari=x", 612),
			ui.Caution("Surat ini belum ditandatangani."),
			with(ui.News(), ui.NewsItem("Bekasi menerima Paimin", ui.NewsProps{End: "09.40"})),
		),
		show("List with chips",
			ui.Filters("Saring", []ui.NavItem{{Href: "#", Label: "Semua", Count: 47, Current: true}, {Href: "#", Label: "Anak"}}),
			with(ui.List("47 kasus", "Nama", "Tahap"),
				with(ui.Tr(), with(ui.Th("Nama"), ui.Link("#", "Rizal")), with(ui.Td("Tahap"), ui.MiniStages(3, 7, "3 Asesmen")))),
			ui.Pager("", "#"),
		),
		show("Tables",
			with(ui.Table("Petugas", "Nama", "Kasus"), with(ui.Tr(), with(ui.Th("Nama"), text("Ratna")), ui.Num("Kasus", "19"))),
			with(ui.Figures("Masuk", "Cara", "Orang"), with(ui.Tr(), with(ui.Th("Cara"), text("Baru")), ui.Num("Orang", "9"))),
		),
		show("Lists that are absent while they are empty",
			with(ui.LineGroup("Tugas", ui.GroupProps{}), ui.Line("Telepon Dinsos", ui.LineProps{When: "Besok"})),
			ui.LineGroup("Surat", ui.GroupProps{Empty: "Belum ada surat."}),
			with(ui.NewsSection("Kabar"), ui.NewsItem("Paimin tiba", ui.NewsProps{})),
		),
		show("Short forms of other parts",
			ui.ShortNotice(ui.Wait, "Daftar ini belum lengkap", "Muat ulang halaman ini."),
			with(ui.Table("Meja", "Meja", "Tempat"), with(ui.Tr(), ui.HeadCell("Meja", "A"), ui.Cell("Tempat", "Loket 1"))),
			with(ui.SendForm(ui.NewForm(nil), "Simpan"), ui.Confirm(ui.NewForm(url.Values{"tua": {"1"}}), "tua", "Ya, usianya benar")),
			ui.LinesOr("Belum ada tujuan."), ui.OrEmpty("Belum ada catatan."), ui.NamedLink("#", "Rizal"), ui.TagLine(ui.Wait, "Rahasia"),
			with(ui.NewsFold("Sudah selesai", ui.FoldProps{}), ui.NewsItem("Telepon Dinsos", ui.NewsProps{})),
			with(ui.StoryGroup("Sesi terakhir"), with(ui.StoryEntry(noon, "Dwi Astuti"), ui.Text("Latihan berjalan."))),
		),
		show("Directory",
			with(ui.Directory(), with(ui.DirectoryGroup("Jawa"),
				with(ui.NewsItem("Antasena", ui.NewsProps{Note: "Magelang"}), ui.Spare(11, "Penuh", "11 tempat kosong")))),
		),
	}
}

func caseExamples(f *ui.Form) []example {
	return []example{
		show("Person and stages",
			ui.Person("Rizal Ramadhan", ui.PersonProps{Initials: "RR", About: "11 tahun", Care: "Kejang bila demam."}),
			ui.StageSteps("Langkah layanan", "Tahap: 1 Akses", 1, []ui.Stage{{Name: "Pendaftaran"}, {Name: "Asesmen cepat"}}),
			ui.Stages("Empat langkah", 2, []ui.Stage{{Name: "Diterima"}, {Name: "Ditelepon"}, {Name: "Datang"}, {Name: "Selesai"}}),
		),
		show("Note box and story",
			with(ui.NoteBox(f, "catatan", "Catatan baru"), ui.Submit("Simpan catatan")),
			with(ui.Story(), with(ui.StoryEntry(noon, "Dwi Astuti"), ui.Text("Diukur untuk kursi roda."))), ui.PrintedInPart(),
			ui.Versus("Kebutuhan", "Kursi roda", "Kursi roda dan fisioterapi"),
		),
		show("Route, papers and tools",
			with(ui.Route(), ui.Stop(ui.Done, "Magelang", "3 Des"), ui.Stop(ui.Now, "Surakarta", ""), ui.Stop(ui.Later, "Pulang", "")),
			with(ui.Papers(), ui.Paper("Surat sehat", "#", "", "PDF"), with(ui.Paper("Persetujuan", "#", "", "M4A"), ui.Player("Persetujuan", "#"))),
			ui.Settings([]ui.SettingGroup{{Title: "Balai", Lines: []ui.Setting{
				{Label: "Asrama", Href: "#", State: "48 tempat tidur"}, {Label: "Piket", Href: "#", State: "Belum ada petugas", Kind: ui.Bad},
				{Label: "Halaman publik", Href: "#", State: "Dibuka", Kind: ui.Good},
			}}}),
			ui.Tabs("Bagian kasus", []ui.Tab{{Href: "#", Label: "Ringkasan", Current: true}, {Href: "#", Label: "Layanan", Count: 3, Waits: 1}}),
			with(ui.Opens("Tambah tugas", ui.OpensProps{}), ui.Hint("Formulirnya terbuka di sini.")),
		),
	}
}

func formExamples(f *ui.Form) []example {
	var plain ui.FieldProps
	ways := []ui.Option{{Value: "spoken", Label: "Lisan"}, {Value: "written", Label: "Tertulis"}}
	return []example{
		show("Form",
			with(ui.PostForm(f), ui.DefaultButton("cara", "simpan"), ui.Hidden("_versi", "1"),
				with(ui.Pair(), ui.Field(f, "nama", "Nama", plain), ui.Picks(f, "cara", "Cara", ways, plain)),
				ui.TextArea(f, "perlu", "Kebutuhan", ui.FieldProps{Rows: 2}), ui.NotKnownYet(f, "belum", "Belum tahu", "Kebutuhan"),
				ui.Field(f, "barang", "Barang bawaan", plain), ui.NoneBox(f, "barang", "Tidak ada barang"), ui.TickProposed("Centang semua"),
				with(ui.Pair(), ui.Radios(f, "satu", "Pilih satu", ways, plain), ui.Checks(f, "semua", "Pilih semua", ways, plain)),
				with(ui.FormFold(f, "Data lain"), ui.DateField(f, "lahir", "Lahir", plain), ui.Check(f, "wali", "Ada wali", plain)),
				with(ui.Rows(f, "barang", "Bawaan", plain), with(ui.Row("barang.0", "Barang 1"), ui.Field(f, "jenis", "Jenis", plain)))),
			with(ui.Multipart(f), ui.FileField(f, "berkas", "Berkas", plain)),
			with(ui.GetForm("#"), ui.Select(f, "saring", "Cara", ways, plain), ui.Submit("Saring")),
		),
		show("A question that an answer calls for",
			with(ui.PostForm(f), ui.Picks(f, "obat", "Minum obat rutin?", []ui.Option{ui.Option{Value: "ya", Label: "Ya"}.Showing(1), {Value: "tidak", Label: "Tidak"}}, plain),
				with(ui.OnlyIf([]int{1}, "Isi bila dijawab Ya."), ui.Field(f, "obat_apa", "Obat apa?", plain))),
		),
		show("Options and answers",
			with(ui.OptionCards(f, "balai", "Balai tujuan"),
				with(ui.OptionCard(f, "balai", ui.Option{Value: "BKS", Label: "Pangudi Luhur", Hint: "Bekasi"},
					[]ui.Reason{{Text: "Melayani lansia"}, {Text: "Jauh dari keluarga", Against: true}}), ui.Dots(18, "tempat kosong")),
				ui.OptionNote("Bawa surat sehat.")),
			with(ui.Answers(), with(ui.Answer(ui.Press("jawab", "tanya", "Kirim")), ui.Field(f, "tanya", "Tanya dulu", plain))),
		),
		show("A short form with help close by",
			ui.Body(templ.Join(ui.Text("Tanpa Columns."), with(ui.Side("Samping"), ui.Hint("Di sampingnya.")))),
			with(ui.NearColumns(),
				with(ui.Scan("CONTOH", "Kode QR", "Atau ketik:", "CONT OH"), ui.CodeField(f, "kode", "Enam angka", "")),
				with(ui.SidePanel("Bantuan"), ui.Links([]ui.NavItem{{Href: "#", Label: "Telepon hilang?"}}))),
		),
	}
}

func pictureExamples() []example {
	const island = "M60 70l140 -15 160 35 -20 35 -260 -20z"
	return []example{
		show("Sum, trend and bars",
			ui.Checksum("Kode verifikasi", "9f86 d081 884c 7d65", false),
			with(ui.Sum([]ui.Term{{Label: "awal", Value: "112"}, {Label: "masuk", Value: "+ 7"}, {Label: "sekarang", Value: "= 119"}}),
				ui.Trend("Naik dari 112 ke 119", []ui.Bar{{Label: "Nov", Value: 112}, {Label: "Des", Value: 119}})),
			ui.Bars("Layanan", "Tebal: Desember. Tipis: November.", []ui.Bar{{Label: "Terapi fisik", Value: 31, Last: 24}}),
		),
		show("Bed plan",
			with(ui.House("Anggrek", "anak", "1 kosong"), with(ui.Room("Kamar 1"),
				ui.Bed(ui.BedTaken, "A1", "Rizal", "#"), ui.Bed(ui.BedFree, "A2", "Kosong", "#"),
				ui.Bed(ui.BedReserved, "A3", "Dipesan", ""), ui.Bed(ui.BedOutOfUse, "A4", "Rusak", ""))),
		),
		show("Maps",
			ui.Atlas("Bekasi di barat", "Pulau rekaan", island, image.Pt(840, 240), []ui.Mark{{At: image.Pt(120, 85), Label: "Bekasi"}}),
			ui.Atlas("Gowa putus", "Pulau rekaan", island, image.Pt(420, 180), []ui.Mark{
				{Here: true, At: image.Pt(120, 85), Label: "Di sini"},
				{At: image.Pt(300, 100), Label: "Gowa"},
			}),
		),
		show("Servers",
			with(ui.BesideMap(ui.FactList([]ui.Fact{{Label: "Pemimpin", Value: "Bekasi"}}), ui.ServerMap("Tiga server", "", island, []ui.Server{
				{At: image.Pt(120, 85), Label: "Bekasi", State: ui.ServerLeading},
				{At: image.Pt(200, 110), Label: "Magelang", State: ui.ServerResting},
				{At: image.Pt(300, 100), Label: "Gowa", State: ui.ServerMissing},
			})), ui.Hint("Gowa tidak menjawab.")),
			ui.FlowMap("Dua jalur", "Makin tebal, makin banyak.", island, []ui.Server{
				{At: image.Pt(120, 85), Label: "Bekasi", State: ui.ServerAnswering},
				{At: image.Pt(300, 100), Label: "Gowa", State: ui.ServerAnswering},
			}, []ui.Flow{{From: "Bekasi", To: "Gowa", Size: 12}, {From: "Gowa", To: "Bekasi", Size: 3}}),
		),
		show("The whole country",
			ui.CountryMap("Sumatra 802", "Pulau rekaan", island, []ui.Blob{{At: image.Pt(120, 85), NameAt: image.Pt(220, 90), Name: "Sumatra", Value: 802}},
				[]ui.Mark{{At: image.Pt(300, 100), Label: "Efata"}}),
			with(ui.Halves(),
				ui.Shares("Layanan", "Tipis: November.", []ui.Share{{Label: "Terapi", Amount: ui.Amount{Value: 31, Before: "paling sedikit"}, Last: 24}}),
				with(ui.WideFigures("Balai", "Balai", "Akhir"),
					with(ui.Tr(), ui.HeadCell("", "Efata"), ui.WordsCell(1, ui.Wait, "Belum melapor")),
					with(ui.SumRow(), ui.HeadCell("", "Jumlah"), ui.AmountCell(ui.Amount{Word: "disembunyikan"})))),
		),
		show("Queue",
			ui.Queue("Loket 1, sekarang", "A 14", ui.PostTo("#", "Panggil A 15").Filled()),
		),
		show("Wall",
			ui.Slip("Sentra Soeharso", "A 14", "Loket 1", "23 Des 2026, 10.05"),
			ui.Wall([]ui.Call{{Number: "A 14", Place: "Loket 1"}, {Number: "B 07", Place: "Ruang 2"}}, "10.20"),
		),
	}
}

func doseExamples() []example {
	columns := []ui.DoseColumn{{Label: "Pagi 07.00"}, {Label: "Siang 12.00", Now: true}}
	due := ui.Dose{Word: "Waktunya", About: "Metformin, 12.00", Acts: []ui.Act{ui.PostTo("#", "Catat diberikan").Filled()}}
	return []example{
		show("Goal",
			with(ui.Group("Tujuan", ui.GroupProps{}), with(ui.Lines(),
				ui.Goal("Berjalan sendiri", ui.GoalProps{What: "Fisioterapi", Count: "4 dari 12", Given: 4, Planned: 12, Today: true, Act: ui.PostTo("#", "Catat")}),
			)),
		),
		show("Doses",
			ui.Doses("Obat hari ini", "Obat", columns, []ui.DoseRow{
				{Name: "Metformin 500 mg", Note: "1 tablet", Cells: [][]ui.Dose{{{Kind: ui.Good, Word: "Diberikan", Note: "07.10"}}, {due}}},
				{Name: "Amlodipin 10 mg", Note: "1 tablet", Cells: [][]ui.Dose{{{Kind: ui.Bad, Word: "PM menolak"}}, nil}},
			}),
		),
		show("Beds",
			with(ui.SectionAt("tempat", "Tempat tidur"),
				with(ui.Beds(), ui.Bed(ui.BedReserved, "C2", "Tempatnya", "#")),
				with(ui.News(), ui.SideLine("Penyangga kaki", "#", "Sedang dibuat", ui.GoTo("#", "Ubah")))),
		),
	}
}

func paperExamples() []example {
	return []example{
		show("A task of the handbook",
			ui.Contents("Pelajari dulu", []ui.NavItem{{Href: "#tugas", Label: "Menutup bulan"}}, true),
			ui.HowTo("tugas", "Menutup bulan", templ.Raw("<ol><li>Buka <strong>Laporan</strong>.</li><li>Pilih bulan lalu.</li></ol>")),
		),
		show("Sheet",
			with(ui.Sheet(),
				ui.SheetHead("Lembar jalan", "Darmi", "Perempuan, 61 tahun.", ui.Fact{Label: "Data per", Value: "07.30 WIB"}),
				with(ui.SheetBox("Alergi: amoksisilin"), ui.SheetLine("Mudah tersesat", "Dampingi terus.")),
				with(ui.SheetTable("Obat", "Nama"), with(ui.Tr(), ui.HeadCell("Nama", "Metformin 500 mg"))),
				ui.SheetLog("Di jalan", []string{"Jam", "Obat"}, 2, []string{"Diperiksa", "Diterima"})),
		),
		show("Letter",
			with(ui.Letter("Surat rujukan", "id"), with(ui.LetterFront("R. R."),
				ui.Letterhead([]string{"KEMENTERIAN SOSIAL"}, "SENTRA CONTOH", "Jalan Contoh 1"), ui.LetterStamp("BATAL"),
				ui.LetterNumber([]ui.Fact{{Label: "Nomor", Value: "318/SRK/2026"}}, "23 Desember 2026"),
				with(ui.LetterPart("Keterangan"), ui.LetterFacts([]ui.Fact{{Label: "Inisial", Value: "R. R."}})),
				with(ui.Signature("Kepala Sentra,", "Hendra Wijaya", "NIP 0000"), ui.QR("CONTOH", "Kode QR")),
				ui.SignatureList("1 orang", [3]string{"Penerima", "Yang diterima", "Tanda tangan"}, []ui.Signer{{Name: "Darmi", What: "Beras"}}),
				ui.SignatureBoxes([]string{"Yang menyerahkan", "Yang menerima"}, "(nama)"),
				ui.BlankQuestion("Sumber air", ui.BlankProps{Choices: []string{"Sumur", "Pipa"}}),
				ui.LetterCopies("Tembusan:", []string{"Dinas Sosial"})),
				with(ui.LetterAnnex("Lampiran", "Ratna"), ui.Text("Hasil asesmen."))),
		),
	}
}

func watchExamples() []example {
	days := ui.Strip("--.......m.........GGmm.......", "30 hari: 23 sehat, 3 perlu perhatian, 2 gawat")
	return []example{
		show("Balai that are watched",
			ui.Watch("Status balai", []string{"Balai", "Disk", "30 hari"}, []ui.WatchRow{
				{Name: "Efata", Note: "Kupang", Href: "#", Kind: ui.Urgent, Cells: []ui.WatchCell{{Text: "100 %", Kind: ui.Urgent}}, Days: days,
					Says: "Disk penuh. Tambah ruangnya.", Phone: "0800 1", Dial: "tel:08001"},
				{Name: "2 sehat", Kind: ui.Good, Cells: []ui.WatchCell{{Text: "63 %", Note: "tertinggi"}}},
			}, false),
			ui.Tiles("Balai lainnya", []ui.WatchRow{{Name: "Abiseka", Note: "Langsung", Href: "#", Days: days}, {Name: "Abiyoso", Href: "#", Days: days}}),
			ui.Timeline("Riwayat", [3]string{"09.00", "21.00", "09.00"},
				[]ui.TimelineRow{{Name: "Kartini", Href: "#", Slices: "--..mm..oooooooGG|......", Summary: "1 gangguan, 2 jam"}},
				[6]string{"normal", "mati terjadwal", "perlu perhatian", "gangguan", "perubahan", "tidak diketahui"}),
			ui.StripKey("Satu batang satu hari:", [4]string{"sehat", "perlu perhatian", "gawat", "tidak diketahui"}),
			with(ui.Abreast(), with(ui.Section("Rujukan terlambat"), ui.Hint("Tidak ada.")), with(ui.Section("Versi"), ui.Hint("Semua sama."))),
		),
	}
}
