package importexport

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"serasi/node/domain"
	"serasi/node/office/importexport/rowmatch"
)

// maxOpenPeople is how many rows one dry run asks about. Once they are answered, the next asks about further ones.
const maxOpenPeople = 50

func (u Upload) personAnswers() map[int]string {
	answers := map[int]string{}
	for _, q := range u.Questions {
		if q.About == AskPerson {
			answers[q.Rows[0]] = q.Answer
		}
	}
	return answers
}

// personQuestion names no person and no case, because the upload's key does not cover it. See showCandidates and showPeople.
func (u Upload) personQuestion(row int, result rowmatch.Result, answer string) ImportQuestion {
	name := u.RowName(row)
	q := ImportQuestion{
		Key: "row-" + strconv.Itoa(row), About: AskPerson, Rows: []int{row},
		ID: "Siapa orang di baris " + name + "?", EN: "Who is the person in row " + name + "?",
	}
	if result.Verdict != rowmatch.Unclear {
		q.Answer = answer
	}
	for _, t := range result.Candidates {
		choice := AnswerChoice{Code: t.Code(), ID: "Orang yang sudah terdaftar", EN: "A person who is registered"}
		if t.Row != 0 {
			choice.ID, choice.EN = "Orang yang sama dengan baris "+u.RowName(t.Row), "The same person as in row "+u.RowName(t.Row)
		}
		q.Choices = append(q.Choices, choice)
	}
	q.Choices = append(q.Choices, AnswerChoice{Code: rowmatch.Other, ID: "Orang lain: buka kasus baru", EN: "Somebody else: open a new case"})
	return q
}

// askAboutRows replaces the questions about rows. Those with a danger or an allergy come first.
func (u *Upload) askAboutRows(c *comparison, isUrgent map[int]bool) {
	u.Questions = slices.DeleteFunc(slices.Clone(u.Questions), func(q ImportQuestion) bool { return q.About == AskPerson })
	open := 0
	for _, urgent := range []bool{true, false} {
		for _, r := range c.rows {
			result := c.visible[r.No]
			if result.Candidates == nil || isUrgent[r.No] != urgent {
				continue
			}
			if result.Verdict == rowmatch.Unclear {
				open++
			}
			if result.Verdict != rowmatch.Unclear || open <= maxOpenPeople {
				u.Questions = append(u.Questions, u.personQuestion(r.No, result, r.Answer))
			}
		}
	}
}

// showCandidates adds what needs no case file: who the row says it is, its danger or allergy, and the case numbers.
func showCandidates(tx *domain.GuardedTx, u Upload, q *ImportQuestion, r ImportRow) error {
	var who []string
	for _, t := range []Target{"name", "number", "born", "age"} {
		who = append(who, cellAt(r.Cells, slices.Index(u.Targets, t)))
	}
	if text := singleSpaced(strings.Join(who, " ")); text != "" {
		q.Examples = []string{oneLine(text)}
	}
	for _, d := range r.Doubts {
		if isAboutDanger(d) || isAboutAllergy(d) {
			q.Examples = append(q.Examples, oneLine(cmp.Or(cellAt(u.Headings, d.Column), "Risiko")+": "+cellAt(r.Cells, d.Column)))
		}
	}
	for _, id := range r.Twins {
		c, isShown, err := tx.Listed(domain.Find, id)
		if err != nil {
			return err
		}
		if choice := q.choiceOfCase(id); isShown && choice != nil {
			choice.ID, choice.EN = "Orang yang sama dengan kasus "+c.Number, "The same person as in case "+c.Number
		}
	}
	return nil
}
