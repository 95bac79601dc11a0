package browser_test

import "serasi/node/office/circular"

var circularPages = []pageRow{
	{name: "circulars", as: "head", path: "/edaran", says: "Libur nasional 2040"},
	{name: "circular, holidays", as: "head", path: "/edaran/{holidays}", says: "Idulfitri"},
	{name: "circular, form", as: "head", path: "/edaran/{nationalForm}", says: "Yang berubah"},
	{name: "circular, withdraw", as: "admin", path: "/edaran/{holidays}", says: "Unduh berkas penarikan"},
	{name: "circular, new", as: "admin", path: "/edaran/baru", says: "Apa isinya?"},
	{name: "circular, hand in", as: "admin", path: "/edaran/tandatangan", says: "diteruskan ke semua balai"},
}

func (w *world) publish() {
	w.ids["holidays"] = w.srk.Publish(circular.Holidays, "Libur nasional 2040", "day,name,kind\n2040-10-08,Idulfitri,libur nasional\n2040-10-09,Cuti bersama Idulfitri,cuti bersama\n")
	w.ids["nationalForm"] = w.srk.Publish(circular.Form, "Asesmen tidur", `{"code": "F20", "from": "2040-01-01", "title": {"id": "Tidur", "en": "Sleep"}, "sections": [
 {"key": "umum", "title": {"id": "Umum", "en": "General"}, "fields": [{"key": "tidur", "kind": "yesno", "label": {"id": "Tidur cukup?", "en": "Sleeps enough?"}}]}]}`)
}
