import { examineExport, examineReceipt, type Question } from "../bin/finding.js";
import { bytesIn, isExport, piecesOf } from "./files.js";
import type { Inputs, Verdict } from "./messages.js";
import { exportProof, provenVerdict, receiptProof, type Proof } from "./proven.js";
import { readQuestion } from "./question.js";
import { Sheets } from "./sheets.js";
import { unprovenVerdict } from "./unproven.js";

/** The verdict on the form's files. It has entries only if the whole file is proven. */
export async function check(inputs: Inputs, onProgress: (share: number) => void): Promise<Verdict> {
  try {
    const question = await readQuestion(inputs);
    return provenVerdict(await prove(question, inputs.file, onProgress), question, inputs);
  } catch (error) {
    return unprovenVerdict(error, inputs);
  }
}

async function prove(question: Question, file: File, onProgress: (share: number) => void): Promise<Proof> {
  if (!(await isExport(file))) return receiptProof(examineReceipt(question, await bytesIn(file)));
  const sheets = new Sheets();
  return exportProof(await examineExport(question, piecesOf(file, onProgress), (entry) => sheets.add(entry)), sheets);
}
