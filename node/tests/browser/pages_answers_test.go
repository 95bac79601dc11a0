package browser_test

import questions "serasi/node/office/answers"

var _ = addRows([]pageRow{
	{name: "all handoffs", as: "admin", path: "/arus", says: "Sedang berjalan"},
	{name: "all handoffs, for the ministry", as: "kemensos", path: "/arus", says: "rentang lima"},
	{name: "questions", as: "kemensos", path: "/tanya-balai", says: "PM menurut usia"},
	{name: "question, new", as: "kemensos", path: "/tanya-balai/baru", says: "Siapa yang dihitung?"},
	{name: "question, answered", as: "kemensos", path: "/tanya-balai/{question}", says: "Belum memutuskan"},
	{name: "question, unanswered", as: "head", path: "/tanya-balai/{inCare}", says: "Belum ada jawaban"},
	{name: "own answer, sent", as: "head", path: "/tanya-balai/{question}/jawaban", says: "Berhenti menjawab"},
	{name: "own answer, undecided", as: "head", path: "/tanya-balai/{inCare}/jawaban", says: "Yang akan dikirim"},
})

func (w *world) askAllBalai() {
	w.ids["inCare"] = questions.InCareID
	w.ids["question"] = w.srk.Ask("PM menurut usia", "by=age-group&by=sex", "month")
	w.srk.Agree(w.ids["question"])
}
